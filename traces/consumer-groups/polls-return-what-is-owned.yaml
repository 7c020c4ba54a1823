# Violated: A poll returns records only from partitions that the consumer owns. Wrong here: a partition is revoked in the background
# The trace has 4 steps.
# See it happen: quorate replay traces/consumer-groups/polls-return-what-is-owned.yaml

format: quorate-trace/2
property: polls-return-what-is-owned
says: "A poll returns records only from partitions that the consumer owns. Wrong here: a partition is revoked in the background"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { revocation: inBackground }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "116:0:0", runs: 216, steps: 1034, shrunkFrom: 4, shortest: true }
where: { consumer: a, partition: orders-1 }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-1 }
    changes:
      ends.orders-1: 0 → 1
      budgets.records: 1 → 0
  - action: PollRecord # 2
    choice: { consumer: a, partition: orders-1 }
    changes:
      consumers.a.positions.orders-1: 0 → 1
      consumers.a.uncommitted: "[] → [orders-1]"
      consumers.a.tasks: "+ {does: collected, partition: orders-1, offset: 0}"
  - action: StartConsumer # 3
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      consumers.a.positions: "{orders-0: 0, orders-1: 1} → {orders-0: 0}"
      consumers.a.uncommitted: "[orders-1] → []"
      consumers.a.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: [orders-0]}"
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 3
      consumers.b.applied: none → []
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
      budgets.consumerStarts: 1 → 0
  - action: ReturnCollectedRecord # 4
    choice: { consumer: a }
    changes:
      consumers.a.tasks.0.does: collected → process
      history.incidents.foreignRecord: "absent → {consumer: a, partition: orders-1}"
