term: auto.offset.reset
also: [earliest, latest]
says: >-
  auto.offset.reset says where a consumer starts if its group has committed no offset for a partition. With latest, the default, it never
  reads the records that are there already.
rules: [groups.failed-offset-fetch]
model: consumer-groups
config:
  consumers: { b: { starts: later } }
  prompt: [log, requests]
  budgets: { records: 1 }
events:
  - { action: AppendRecord, choice: { partition: orders-0 } }
  - { action: StartConsumer, choice: { consumer: b } }
