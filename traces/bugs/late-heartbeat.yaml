# late-heartbeat: With KIP-848, a late duplicate of a member's first heartbeat reassigns a partition that it is reading.
# 1. A member repeats its first heartbeat, and gets all partitions. A new member joins.
# 2. The first copy arrives. It lists no partitions, which counts as a revocation.
# Fixed: No release has a fix. In the model, the coordinator drops a heartbeat that a later request has overtaken.
#
# Violated: late-heartbeat: With KIP-848, a late duplicate of a member's first heartbeat reassigns a partition that it is reading.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/late-heartbeat.yaml

format: quorate-trace/2
property: members-do-not-overlap
says: "late-heartbeat: With KIP-848, a late duplicate of a member's first heartbeat reassigns a partition that it is reading."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCloses: 0, consumerCrashes: 0, lateRequests: 1 }
found: { by: exhaustive, states: 137, depth: 8, shortest: true }
where: { partition: orders-1, consumer: a, other: b }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: '"" → a.1'
      consumers.a.epoch: -1 → 0
      consumers.a.sentTopics: "[] → [orders]"
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
      connections.a.ids: 0 → 1
      budgets.consumerStarts: 2 → 1
  - action: AbandonGroupRequest # 2
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.late: "none → {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: none, membe…"
      budgets.lateRequests: 1 → 0
  - action: HandleGroupRequest # 3
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      consumers.a.phase: joining → stable
      consumers.a.epoch: 0 → 2
      consumers.a.owned: "[] → [orders-0, orders-1]"
      consumers.a.applied: none → [orders-0, orders-1]
      connections.a.broker: none → 0
      connections.a.calls.0.request.memberEpoch: 0 → 2
      connections.a.calls.0.request.topics: "[orders] → none"
      connections.a.calls.0.request.owned: "[] → [orders-0, orders-1]"
      connections.a.calls.0.request.isFull: true → false
      groupCoordinators.0.groups.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      history.holders.orders-0: "absent → {holder: a.1, epoch: 2, type: consumer}"
      history.holders.orders-1: "absent → {holder: a.1, epoch: 2, type: consumer}"
  - action: StartConsumer # 4
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 0
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: b.1, instanceId: n…"
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 1 → 0
  - action: HandleGroupRequest # 5
    choice: { consumer: b, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 3
      consumers.b.applied: none → []
      connections.b.broker: none → 0
      connections.b.calls.0.request.memberEpoch: 0 → 3
      connections.b.calls.0.request.topics: "[orders] → none"
      connections.b.calls.0.request.isFull: true → false
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
  - action: HandleLateGroupRequest # 6
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → 3
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 2
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 2, orders-1: 2} → {orders-0: 2}"
      connections.a.late: "{kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: none, membe… → none"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → 2
      groupCoordinators.0.groups.app.group.members.0.assigned: "{orders-0: 2, orders-1: 2} → {orders-0: 2}"
      history.displaced: "[] → [a]"
      history.holders.orders-0.epoch: 2 → 3
  - action: HandleGroupRequest # 7
    choice: { consumer: b, broker: 0 }
    changes:
      offsetsLog.committed.app.group.members.1.previousEpoch: 0 → 3
      offsetsLog.committed.app.group.members.1.state: UNRELEASED_PARTITIONS → STABLE
      offsetsLog.committed.app.group.members.1.assigned: "{} → {orders-1: 3}"
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.applied: "[] → [orders-1]"
      connections.b.calls.0.request.owned: "[] → [orders-1]"
      groupCoordinators.0.groups.app.group.members.1.previousEpoch: 0 → 3
      groupCoordinators.0.groups.app.group.members.1.state: UNRELEASED_PARTITIONS → STABLE
      groupCoordinators.0.groups.app.group.members.1.assigned: "{} → {orders-1: 3}"
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 2 → 3
