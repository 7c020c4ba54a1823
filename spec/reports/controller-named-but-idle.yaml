model: cluster
about: A controller whose authentication with ZooKeeper fails
report:
  source: https://github.com/apache/kafka/pull/11476 (KAFKA-13407, KAFKA-13461)
  happened: After a restart of the ZooKeeper leader, /controller named a broker, but no broker acted as the controller. Brokers that restarted got no partitions.
  outcomes:
    - check: --set kafka.profile=kafka-3.0
      verdict: violated
      steps: 1
      means: The controller has resigned and kept its session. So its node stays, and no broker starts an election.
    - check: --set kafka.profile=kafka-3.3
      verdict: holds
      means: The controller resigns only if its old session has no connection any more. Another one is elected when that session has expired.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { authenticationFailures: 1, records: 0, brokerCrashes: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [cluster-heals]
run: { engine: exhaustive }
