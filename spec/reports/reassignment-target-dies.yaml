model: cluster
about: A broker fails while a partition moves to it
report:
  source: https://github.com/cruise-control-for-kafka/cruise-control/issues/664
  happened: A reassignment never ends, because one of its target brokers has failed. Such partition movements stay in progress, and can block the decommissioning of a broker.
  outcomes:
    - check: --property reassignments-end
      verdict: violated
      steps: 2
      means: A reassignment waits for all its target replicas, and has no timeout. Since 2.4 an administrator can cancel it.
    - check: --property cluster-heals
      verdict: holds
      means: The reassignment ends when the broker is back.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 1
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
    reassignments: 1
run: { engine: exhaustive }
