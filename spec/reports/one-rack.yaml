model: cluster
about: A partition whose two replicas are in one rack, which fails
report:
  source: https://github.com/pinterest/DoctorK/issues/115
  happened: A tool moved partitions without a look at the racks. Many of them now have all replicas in one availability zone.
  outcomes:
    - verdict: violated
      steps: 1
      means: When that zone fails, the partition has no leader, though two of four brokers run.
    - check: --set sites.a.processes=["broker1","broker3"]
      verdict: holds
      means: With a replica in each zone the partition survives the loss of one.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 4
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  sites: { a: { processes: [broker1, broker2], cuts: 0, failures: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [partitions-are-led]
run: { engine: exhaustive }
