# forgotten-assignors: After the coordinator moves, a new member cannot join although every member supports its assignor.
# 1. The members offer range and cooperative-sticky, and use range. The coordinator moves, and loads only range.
# 2. A consumer with only cooperative-sticky joins, as in the second step of that upgrade. It gets INCONSISTENT_GROUP_PROTOCOL.
# Fixed: No release has a fix. In the model, the record of a group keeps all assignors of each member.
#
# Violated: forgotten-assignors: After the coordinator moves, a new member cannot join although every member supports its assignor.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/forgotten-assignors.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "forgotten-assignors: After the coordinator moves, a new member cannot join although every member supports its assignor."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 1 }
found: { by: exhaustive, states: 4, depth: 3, shortest: true }
where: { consumer: b, error: INCONSISTENT_GROUP_PROTOCOL }
steps:
  - action: MoveGroupCoordinator # 1
    choice: { lost: 0 }
    changes:
      connections.a.broker: 0 → none
      groupCoordinators.0.groups.app.group.members.0.protocols: "[{name: range, metadata: orders|||-1}, {name: cooperative-sticky, met… → [{name: range, metadata: orders|||-1}]"
      budgets.coordinatorChanges: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: new → failed
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 1 → 0
      history.incidents.fatal: "absent → {consumer: b, error: INCONSISTENT_GROUP_PROTOCOL}"
