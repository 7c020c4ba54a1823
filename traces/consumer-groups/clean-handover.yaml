# Violated: A record is processed twice only if a consumer could not commit it, or a late commit has lowered the offset. Wrong here: a consumer gives up its partitions without a commit
# The trace has 6 steps.
# See it happen: quorate replay traces/consumer-groups/clean-handover.yaml

format: quorate-trace/2
property: clean-handover
says: "A record is processed twice only if a consumer could not commit it, or a late commit has lowered the offset. Wrong here: a consumer gives up its partitions without a commit"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { commitBeforeRevoking: skipped }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 59, steps: 294, shrunkFrom: 6, shortest: true }
where: { consumer: a, record: orders-0@0 }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: PollRecord # 2
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: ProcessRecord # 3
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      history.processed: "[] → [orders-0@0]"
  - action: StartConsumer # 4
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.a.epoch: 1 → 2
      consumers.a.positions.orders-0: 1 → 0
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 2
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0.epoch: 1 → 2
  - action: PollRecord # 5
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: ProcessRecord # 6
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      history.incidents.repeat: "absent → {consumer: a, record: orders-0@0}"
      history.incidents.needlessRepeat: "absent → {consumer: a, record: orders-0@0}"
