model: cluster
about: The first two records of an idempotent producer reach a broker while it becomes the leader
report:
  source: https://github.com/apache/kafka/pull/23234 (KAFKA-15591)
  happened: A broker rejects the first batch because it does not lead yet, and accepts the second. The first batch is never stored.
  outcomes:
    - verdict: violated
      means: A leader accepts any sequence number from an unknown producer. It then rejects the earlier number.
    - check: --set kafka.produceRequests=1
      verdict: holds
      means: The second record waits until the first is acknowledged.
    - check: --set kafka.producerState=refused
      verdict: holds
      means: Old brokers required an unknown producer to begin at 0.
config:
  zookeeper: { servers: 1 }
  kafka:
    autoLeaderRebalance: false
    brokers: 1
    producer: idempotent
    produceRequests: 2
    pipelining: true
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [zookeeper, checkpoints]
  budgets: { records: 2, brokerCrashes: 1, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
properties: [clients-do-not-fail]
failOn: [KAFKA-15591]
run: { engine: exhaustive }
