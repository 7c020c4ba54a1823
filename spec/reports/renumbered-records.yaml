# Broker 1 leads orders-0, and broker 2 leads orders-1.
property: idempotent-records-appear-once
model: cluster
allowedLosses: { singleReplica: [affected] }
report:
  source: https://github.com/confluentinc/librdkafka/issues/4953
  happened: An idempotent producer writes to many partitions. One of them rejects a record as out of order, and a record in another partition is stored twice.
  outcomes:
    - verdict: violated
      means: The producer bumps its epoch, and renumbers the records of all partitions. A leader that has one of them already does not recognise it.
    - check: --set kafka.epochBump=onePartition
      verdict: fixed
      means: The Java client renumbers only the records of the partition that rejected one.
config:
  zookeeper: { servers: 1 }
  kafka:
    autoLeaderRebalance: false
    brokers: 2
    producer: idempotent
    produceRequests: 2
    epochBump: allPartitions
    consumer: idle
    topics: { orders: { partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { records: 4, cuts: 1, brokerCrashes: 1, lostTails: 1 }
steps:
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: RestartBrokerWithoutTail, choice: { broker: 1 } }
  - { action: ConnectToZooKeeper, choice: { broker: 1, server: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: CutLink, choice: { from: broker2, to: client1, inFlight: dropped } }
  - { action: Produce, choice: { client: 1, partition: orders-1, acks: all } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: RequestTimesOut, choice: { client: 1, partition: orders-1, role: producer } }
  - { action: HealLink, choice: { from: broker2, to: client1 } }
  - { action: RequestMetadata, choice: { broker: 1, client: 1 } }
  - { action: RetryProduce, choice: { client: 1, partition: orders-1 } }
