term: rebalance
also: [rebalancing, eager, generation]
says: >-
  A rebalance divides the partitions of a group again when a member comes or goes. With the default assignor, every member first gives up
  all that it has.
rules: [groups.join]
model: consumer-groups
config:
  consumers: { a: {}, b: { starts: later } }
  prompt: [log, requests]
  budgets: { records: 0 }
events:
  - { action: StartConsumer, choice: { consumer: b } }
