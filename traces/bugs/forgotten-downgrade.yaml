# forgotten-downgrade: If the coordinator moves just after a downgrade, the departed member's partitions stay unassigned.
# 1. The last KIP-848 member leaves. The coordinator writes a stable classic group without it, and triggers a rebalance in memory.
# 2. The coordinator moves before any member learns of that. The new one loads a stable group.
# Fixed: No release has a fix. In the model, the record of a downgrade says that the group must rebalance.
#
# Violated: forgotten-downgrade: If the coordinator moves just after a downgrade, the departed member's partitions stay unassigned.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/forgotten-downgrade.yaml

format: quorate-trace/2
property: groups-settle
says: "forgotten-downgrade: If the coordinator moves just after a downgrade, the departed member's partitions stay unassigned."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { records: 0, consumerStarts: 0, consumerCrashes: 0, coordinatorChanges: 1 }
found: { by: exhaustive, states: 10, depth: 3, shortest: true }
where: { what: "Nobody owns orders-0, although a member subscribes to it" }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 3 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 3 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state:… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 3
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → b.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 3 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.applied: "[orders-0] → none"
      consumers.a.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.type: consumer → classic
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → absent
      groupCoordinators.0.groups.app.group.assignmentEpoch: 3 → absent
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1] → absent"
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state:… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.groups.app.group.state: absent → PreparingRebalance
      groupCoordinators.0.groups.app.group.generation: absent → 3
      groupCoordinators.0.groups.app.group.protocolType: absent → consumer
      groupCoordinators.0.groups.app.group.protocolName: absent → range
      groupCoordinators.0.groups.app.group.leader: absent → b.1
      groupCoordinators.0.groups.app.group.pendingMembers: absent → []
      groupCoordinators.0.groups.app.group.pendingSync: absent → []
      budgets.consumerCloses: 1 → 0
      history.holders.orders-0: "{holder: a.1, epoch: 3, type: consumer} → absent"
      history.holders.orders-1.type: consumer → classic
  - action: MoveGroupCoordinator # 2
    choice: { lost: 0 }
    changes:
      connections.{a,b}.broker: 0 → none
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.protocols: "[{name: range, metadata: orders|||3}, {name: cooperative-sticky, meta… → [{name: range, metadata: orders|||3}]"
      budgets.coordinatorChanges: 1 → 0
