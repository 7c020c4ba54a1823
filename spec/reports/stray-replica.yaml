# A broker is down while its replica moves away, and keeps the log. Only a controller with KRaft makes it remove such logs.
property: cluster-heals
model: cluster
report:
  source: https://github.com/apache/kafka/pull/7741 (KAFKA-7362), https://github.com/apache/kafka/pull/11285
  happened: Brokers keep logs of partitions that they no longer have. Both proposals to delete them were closed.
  outcomes:
    - verdict: violated
      means: The old log has another topic id, so the broker rejects the new topic of the same name.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints, fetches]
  budgets: { reassignments: 1, brokerCrashes: 1, topicsDeleted: 1, topicsCreated: 1 }
steps:
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: ReassignReplica, choice: { broker: 1, partition: orders-0, from: 2, to: 3 } }
  - { action: DeleteTopic, choice: { broker: 1, topic: orders } }
  - { action: CreateTopic, choice: { broker: 1, topic: orders, startIndex: 0 } }
