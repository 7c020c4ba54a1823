model: cluster
about: A Kafka cluster whose ZooKeeper is down
report:
  source: https://github.com/pingcap/tiflow/issues/4240
  happened: ZooKeeper was stopped, and records still arrived. Somebody asks whether that is right.
  outcomes:
    - check: --property writes-go-on,reads-go-on --set budgets.brokersRemoved=0
      verdict: holds
      means: Clients need only the leaders of their partitions. Those continue as long as no broker fails.
    - check: --property partitions-are-led
      verdict: violated
      steps: 2
      means: Without ZooKeeper there is no controller, so a partition that loses its leader gets no other one.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  sites: { zookeeper: { processes: [zk1], cuts: 1, failures: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1 }
run: { engine: exhaustive }
