# A new controller lacks the record that unfenced a broker.
property: registrations-last
model: kraft
config:
  kafka:
    profile: kafka-4.1
    brokers: 1
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  prompt: [checkpoints, clients, elections, fetches]
steps:
  - { action: ExpireSession, choice: { broker: 1 } }
  - { action: SendHeartbeat, choice: { broker: 1 } }
  - { action: ChangeController, choice: { keeps: 3 } }
