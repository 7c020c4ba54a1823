# Violated: The coordinator keeps an acknowledged offset until another commit replaces it, or it expires while no member subscribes to its topic. Wrong here: the offset of a running consumer expires
# The trace has 2 steps.
# See it happen: quorate replay traces/consumer-groups/acknowledged-offsets-survive-2.yaml

format: quorate-trace/2
property: acknowledged-offsets-survive
says: "The coordinator keeps an acknowledged offset until another commit replaces it, or it expires while no member subscribes to its topic. Wrong here: the offset of a running consumer expires"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { offsetExpiry: sinceCommit }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, offsetExpiries: 1 }
found: { by: random, seed: 1, path: "1:0:0", runs: 16, steps: 60, shrunkFrom: 5, shortest: true }
where: { partition: orders-0, offset: 0 }
steps:
  - action: AutoCommit # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 0, orders-1: 0}"
      consumers.a.uncommitted: "[orders-0, orders-1] → []"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 0, orders-1: 0}"
      history.acknowledgedOffsets: "{} → {orders-0: 0, orders-1: 0}"
  - action: ExpireOffset # 2
    choice: { broker: 0, partition: orders-0 }
    changes:
      offsetsLog.committed.app.offsets: "{orders-0: 0, orders-1: 0} → {orders-1: 0}"
      groupCoordinators.0.groups.app.offsets: "{orders-0: 0, orders-1: 0} → {orders-1: 0}"
      budgets.offsetExpiries: 1 → 0
