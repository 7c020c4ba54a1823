# Violated: A partition moves to another member only with a new generation or member epoch. A static member's replacement counts as the same member. Wrong here: a rebalance keeps the generation
# The trace has 1 step.
# See it happen: quorate replay traces/consumer-groups/one-holder-per-epoch.yaml

format: quorate-trace/2
property: one-holder-per-epoch
says: "A partition moves to another member only with a new generation or member epoch. A static member's replacement counts as the same member. Wrong here: a rebalance keeps the generation"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { generation: kept }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 1, shrunkFrom: 1, shortest: true }
where: { partition: orders-1, epoch: 1 }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 1
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      budgets.consumerStarts: 1 → 0
      history.incidents.sharedEpoch: "absent → {partition: orders-1, epoch: 1}"
      history.holders.orders-1.holder: a.1 → b.1
