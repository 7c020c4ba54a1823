model: cluster
about: A cluster that is scaled from three brokers to two
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/6736
  happened: An operator removes the broker with the highest number, although it still has replicas.
  outcomes:
    - verdict: violated
      steps: 1
      means: The partition whose only replica was there has no leader.
    - check: --set kafka.topics.orders.startIndex=0
      verdict: holds
      means: Once the replicas were moved to other brokers, the third one can go.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 2 } }
  sites: { removed: { processes: [broker3], cuts: 0, failures: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [partitions-are-led]
run: { engine: exhaustive }
