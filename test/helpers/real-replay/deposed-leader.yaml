says: A deposed leader acknowledges a write with acks=1, and loses it.
model: kraft
baseline: defaults-2026
property: a-record-with-acks-1-is-lost
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka:
    brokers: 2
    acks: ["1"]
    consumer: idle
    lowerMinIsr: atNextChange
    remembersAcks1: true
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: kept
  prompt: [control, fetches, checkpoints]
  budgets: { cuts: 1, records: 1 }
found: { by: hand }
steps:
  - { action: CutLink, choice: { from: broker1, to: controller, inFlight: kept } }
  - { action: ExpireLostSession, choice: { broker: 1 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: "1" } }
  - { action: HandleProduce, choice: { client: 1, broker: 1 } }
