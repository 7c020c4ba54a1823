# Broker 1 has learned that broker 2 is gone, but not that it is back.
property: clients-do-not-fail
model: cluster
report:
  source: https://github.com/apache/kafka/pull/7772 (KAFKA-9261)
  happened: A client fails with a NullPointerException when it receives older metadata after newer metadata.
  outcomes:
    - verdict: violated
      means: The client of 2.3.1 keeps the later leader, and does not find it among the brokers of the response.
    - check: --set kafka.unlistedLeader=tolerated
      verdict: fixed
      means: Other releases accept that a leader is not listed.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    unlistedLeader: throws
    unavailableLeader: hidden
    acks: [all]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, checkpoints]
  budgets: { brokerCrashes: 2, records: 2 }
steps:
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: RequestTimesOut, choice: { client: 1, role: producer } }
  - { action: ExpireLostSession, choice: { client: broker2 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 1 } }
  - { action: RestartBroker, choice: { broker: 2 } }
  - { action: ConnectToZooKeeper, choice: { broker: 2, server: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 1 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 1 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 1 } }
  - { action: RequestMetadata, choice: { broker: 2, client: 1 } }
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: RequestTimesOut, choice: { client: 1, role: producer } }
  - { action: RequestMetadata, choice: { broker: 1, client: 1 } }
