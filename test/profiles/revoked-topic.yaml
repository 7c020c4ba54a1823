# A static member gives up the only partition of a topic, and joins as a new process before the second rebalance.
property: groups-settle
model: consumer-groups
config:
  kafka: { profile: kafka-4.1, topics: { orders: { partitions: 2 }, payments: { partitions: 1 } } }
  consumers:
    b: { starts: later }
    c: { assignors: [cooperative-sticky], instanceId: s }
  prompt: [log, requests, answers, polls, heartbeats]
  budgets: { records: 0, consumerStarts: 1, slowPolls: 1 }
steps:
  - { action: StartConsumer, choice: { consumer: b } }
  - { action: ExceedPollInterval, choice: { consumer: c } }
