# Violated: The coordinator accepts no commit for a partition that another member holds. Wrong here: the coordinator accepts anybody's commit
# The trace has 8 steps.
# See it happen: quorate replay traces/consumer-groups/only-holders-commit.yaml

format: quorate-trace/2
property: only-holders-commit
says: "The coordinator accepts no commit for a partition that another member holds. Wrong here: the coordinator accepts anybody's commit"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { commitCheck: none }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, consumerPauses: 1 }
found: { by: random, seed: 1, path: "88:0:0", runs: 589, steps: 3228, shrunkFrom: 11, shortest: true }
where: { consumer: a, partition: orders-0, other: b }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: PauseConsumer # 2
    choice: { consumer: a }
    changes:
      consumers.a.status: running → paused
      budgets.consumerPauses: 1 → 0
  - action: ExpireMember # 3
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, protocols: [{name: range, metadata:…"
      history.{evicted,displaced}: "[] → [a]"
  - action: ResumeConsumer # 4
    choice: { consumer: a }
    changes:
      consumers.a.status: paused → running
  - action: PollRecord # 5
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.uncommitted: "[] → [orders-0]"
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: ProcessRecord # 6
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      history.processed: "[] → [orders-0@0]"
  - action: SendGroupHeartbeat # 7
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.leader: a.1 → b.1
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.b.epoch: 2 → 3
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.positions: "{} → {orders-0: 0}"
      consumers.b.watched: "[] → [orders-0]"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||2
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||2
      groupCoordinators.0.groups.app.group.members.0.assignment: " → orders-0"
      history.holders.orders-0.holder: a.1 → b.1
      history.holders.orders-0.epoch: 2 → 3
  - action: AutoCommit # 8
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets.orders-0: 0 → 1
      consumers.a.uncommitted: "[orders-0] → []"
      groupCoordinators.0.groups.app.offsets.orders-0: 0 → 1
      history.incidents.foreignCommit: "absent → {consumer: a, partition: orders-0, other: b}"
      history.acknowledgedOffsets.orders-0: 0 → 1
