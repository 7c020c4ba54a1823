# The only broker crashes before it has led the partition with which the model starts.
property: partitions-get-leaders
model: kraft
config:
  kafka:
    profile: kafka-4.1
    brokers: 1
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  start: returning
  prompt: [checkpoints, clients, elections, fetches]
steps:
  - { action: RegisterBroker, choice: { broker: 1 } }
  - { action: CrashBroker, choice: { broker: 1 } }
