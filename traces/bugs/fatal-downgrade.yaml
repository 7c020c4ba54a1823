# fatal-downgrade: The last KIP-848 member fails if it is removed from a group that has classic members.
# 1. The only KIP-848 member exceeds its session timeout, so the group becomes classic.
# 2. Its next heartbeat gets GROUP_ID_NOT_FOUND, which is fatal.
# Fixed: No release has a fix. In the model, a classic group responds to such a heartbeat with UNKNOWN_MEMBER_ID.
#
# Violated: fatal-downgrade: The last KIP-848 member fails if it is removed from a group that has classic members.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/fatal-downgrade.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "fatal-downgrade: The last KIP-848 member fails if it is removed from a group that has classic members."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, consumerPauses: 1 }
found: { by: exhaustive, states: 7, depth: 4, shortest: true }
where: { consumer: a, error: GROUP_ID_NOT_FOUND }
steps:
  - action: PauseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: running → paused
      budgets.consumerPauses: 1 → 0
  - action: ExpireMember # 2
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 3 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 3 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state:… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 4
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → b.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.b.epoch: 3 → 4
      consumers.b.owned: "[orders-1] → [orders-0, orders-1]"
      consumers.b.watched: "[] → [orders-0, orders-1]"
      groupCoordinators.0.groups.app.group.type: consumer → classic
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → absent
      groupCoordinators.0.groups.app.group.assignmentEpoch: 3 → absent
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1] → absent"
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state:… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.groups.app.group.state: absent → Stable
      groupCoordinators.0.groups.app.group.generation: absent → 4
      groupCoordinators.0.groups.app.group.protocolType: absent → consumer
      groupCoordinators.0.groups.app.group.protocolName: absent → range
      groupCoordinators.0.groups.app.group.leader: absent → b.1
      groupCoordinators.0.groups.app.group.pendingMembers: absent → []
      groupCoordinators.0.groups.app.group.pendingSync: absent → []
      history.{evicted,displaced}: "[] → [a]"
      history.holders.orders-0.holder: a.1 → b.1
      history.holders.orders-0.epoch: 3 → 4
      history.holders.orders-0.type: consumer → classic
      history.holders.orders-1.epoch: 3 → 4
      history.holders.orders-1.type: consumer → classic
  - action: ResumeConsumer # 3
    choice: { consumer: a }
    changes:
      consumers.a.status: paused → failed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 3 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.applied: "[orders-0] → none"
      consumers.a.sentTopics: "[orders] → []"
      connections.a.broker: 0 → none
      history.incidents.fatal: "absent → {consumer: a, error: GROUP_ID_NOT_FOUND}"
