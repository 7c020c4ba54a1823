model: cluster
about: An operator who deletes /controller
report:
  source: https://github.com/apache/kafka/pull/8196
  happened: Reassignments are stuck, and people delete /controller in ZooKeeper to get them going.
  outcomes:
    - check: --property one-controller-acts --depth 8
      verdict: holds-to-bound
      means: Another controller is elected, and what the old one still writes is rejected.
    - check: --property one-controller-acts --set kafka.controllerWriteFencing=off
      verdict: violated
      steps: 7
      means: Before Kafka 2.1 the old controller could still change the cluster.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    clients: 1
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: restarted
  inFlight: kept
  prompt: [clients, fetches, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 1, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 1 }
run: { engine: exhaustive }
