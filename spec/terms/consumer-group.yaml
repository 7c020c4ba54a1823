term: consumer group
also: [group.id, group coordinator]
says: >-
  A consumer group shares the partitions of its topics, so that each has one reader. A broker, its coordinator, knows the members and
  keeps the offsets that they commit.
rules: [groups.sync]
model: consumer-groups
config:
  consumers: { a: {}, b: {} }
  prompt: [log, requests]
  budgets: { records: 1 }
events:
  - { action: AppendRecord, choice: { partition: orders-0 } }
  - { action: CrashConsumer, choice: { consumer: a } }
  - { action: ExpireMember, choice: { consumer: a, timer: session, broker: 0 } }
