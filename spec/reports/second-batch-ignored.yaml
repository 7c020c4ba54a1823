model: cluster
about: A tool adds a second request to /admin/reassign_partitions while the first one runs
report:
  source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1167 (KAFKA-9478)
  happened: With Kafka 2.4.1, a rebalance by Cruise Control stops at its second batch until somebody deletes /controller.
  outcomes:
    - check: --set kafka.profile=kafka-2.4
      verdict: violated
      steps: 2
      means: The controller neither starts the added request nor removes it.
    - check: --set kafka.profile=kafka-2.1
      verdict: holds
      means: Older controllers remove the added request, so the tool can write it again.
    - check: --set kafka.reassignsThroughZooKeeper=false
      verdict: holds
      means: The controller starts every request that it accepts through the API.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    reassignsThroughZooKeeper: true
    topics:
      orders: { partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
    reassignments: 2
properties: [controllers-know-reassignments]
failOn: [KAFKA-9478]
run: { engine: exhaustive }
