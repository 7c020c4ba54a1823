# KAFKA-7026: The sticky assignor gives one partition to two consumers.
# 1. A consumer exceeds its session timeout, and another gets its partition.
# 2. It returns. Both claim the partition, and both keep it.
# Fixed: Partition ownership claims carry a generation, and the later one wins (KIP-341).
#
# Violated: KAFKA-7026: The sticky assignor gives one partition to two consumers.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7026.yaml

format: quorate-trace/2
property: one-holder
says: "KAFKA-7026: The sticky assignor gives one partition to two consumers."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { rivalClaims: bothKept }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, consumerPauses: 1 }
found: { by: exhaustive, states: 7, depth: 4, shortest: true }
where: { partition: orders-0, consumer: b, other: a }
steps:
  - action: PauseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: running → paused
      budgets.consumerPauses: 1 → 0
  - action: ExpireMember # 2
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.leader: a.1 → b.1
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: sticky, metadat… → [{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat…"
      consumers.b.epoch: 2 → 3
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.applied: "[] → [orders-0]"
      consumers.b.appliedIn: 2 → 3
      consumers.b.watched: "[] → [orders-0]"
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: sticky, metadat… → [{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat…"
      history.{evicted,displaced}: "[] → [a]"
      history.holders.orders-0.holder: a.1 → b.1
      history.holders.orders-0.epoch: 2 → 3
  - action: ResumeConsumer # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 3 → 4
      offsetsLog.committed.app.group.members: "[{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat… → [{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat…"
      consumers.a.status: paused → running
      consumers.a.memberId: a.1 → a.2
      consumers.a.epoch: 2 → 4
      consumers.a.appliedIn: 2 → 4
      consumers.a.watched: "[orders-0] → []"
      consumers.b.epoch: 3 → 4
      consumers.b.appliedIn: 3 → 4
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.generation: 3 → 4
      groupCoordinators.0.groups.app.group.members: "[{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat… → [{memberId: b.1, instanceId: none, protocols: [{name: sticky, metadat…"
      history.incidents.sharedEpoch: "absent → {partition: orders-0, epoch: 4}"
      history.{evicted,displaced}: "[a] → []"
      history.orphanedIds: "[] → [a.1]"
      history.holders.orders-0.holder: b.1 → a.2
      history.holders.orders-0.epoch: 3 → 4
