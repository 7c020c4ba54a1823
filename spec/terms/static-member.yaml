term: static member
also: [group.instance.id, static membership]
says: >-
  A static member has a group.instance.id, and keeps its partitions over a restart without a rebalance. While it is away, nobody reads
  them until its session ends.
rules: [groups.predecessor]
model: consumer-groups
config:
  consumers: { a: {}, b: { instanceId: b } }
  prompt: [log, requests]
  budgets: { records: 0 }
events:
  - { action: CloseConsumer, choice: { consumer: b } }
  - { action: StartConsumer, choice: { consumer: b } }
