# Violated: The coordinator never assigns a partition to two members at once. Wrong here: a member gets a partition that another still holds
# The trace has 2 steps.
# See it happen: quorate replay traces/consumer-groups/one-holder.yaml

format: quorate-trace/2
property: one-holder
says: "The coordinator never assigns a partition to two members at once. Wrong here: a member gets a partition that another still holds"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { heldPartitions: assigned }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 8, steps: 14, shrunkFrom: 2, shortest: true }
where: { partition: orders-1, consumer: a, other: b }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 0
      consumers.b.owes: nothing → everything
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 1 → 0
  - action: SendGroupHeartbeat # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 3
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.applied: none → [orders-1]
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.owes: everything → partitions
      connections.b.broker: none → 0
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 2 → 3
