model: cluster
about: Retention deletes the last record of an idempotent producer
report:
  source: https://github.com/aio-libs/aiokafka/issues/510
  happened: With little traffic and Kafka 2.1, a producer fails with UNKNOWN_PRODUCER_ID.
  outcomes:
    - check: --set kafka.profile=kafka-2.1
      verdict: violated
      means: The broker forgets the producer with its last record, and the client does not handle the rejection.
    - check: --set kafka.profile=kafka-2.1 --set kafka.unknownProducer=newEpoch
      verdict: holds
      means: A client that starts again at number 0 can continue.
    - verdict: holds
      means: Since 2.4 the broker remembers the producer.
config:
  zookeeper: { servers: 1 }
  kafka:
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 1
    producer: idempotent
    unknownProducer: fails
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { records: 2, retentions: 1, brokerCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
properties: [clients-do-not-fail]
run: { engine: exhaustive }
