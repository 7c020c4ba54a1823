# late-sync-timer: A KIP-848 group removes a healthy classic member minutes after an abandoned JoinGroup of that member has arrived.
# 1. A classic member gives up waiting for its JoinGroup. It joins again, and gets its partitions.
# 2. The first request arrives. It changes nothing, but the group now waits for another SyncGroup.
# 3. The member's heartbeats succeed, so it sends none, and is removed after its rebalance timeout.
# Fixed: No release has a fix. In the model, a JoinGroup that changes nothing starts no timer.
#
# Violated: late-sync-timer: A KIP-848 group removes a healthy classic member minutes after an abandoned JoinGroup of that member has arrived.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/late-sync-timer.yaml

format: quorate-trace/2
property: no-needless-wait
says: "late-sync-timer: A KIP-848 group removes a healthy classic member minutes after an abandoned JoinGroup of that member has arrived."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, lateRequests: 1 }
found: { by: exhaustive, states: 84, depth: 9, shortest: true }
where: { timer: sync }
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
      budgets.consumerStarts: 1 → 0
  - action: HandleGroupRequest # 2
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 1 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: range → absent
      offsetsLog.committed.app.group.leader: b.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: b.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: b.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 2
      offsetsLog.committed.app.group.assignmentEpoch: absent → 2
      offsetsLog.committed.app.group.partitions: absent → [orders-0]
      consumers.a.phase: joining → stable
      consumers.a.epoch: 0 → 2
      consumers.a.applied: none → []
      connections.a.broker: none → 0
      connections.a.calls.0.request.memberEpoch: 0 → 2
      connections.a.calls.0.request.topics: "[orders] → none"
      connections.a.calls.0.request.isFull: true → false
      connections.b.calls: "+ {request: {kind: Heartbeat, memberId: b.1, instanceId: none, generati…"
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: Stable → absent
      groupCoordinators.0.groups.app.group.generation: 1 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: range → absent
      groupCoordinators.0.groups.app.group.leader: b.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: b.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: b.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → absent"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → absent"
      groupCoordinators.0.groups.app.group.groupEpoch: absent → 2
      groupCoordinators.0.groups.app.group.assignmentEpoch: absent → 2
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0]
      history.holders.orders-0.type: classic → consumer
  - action: HandleGroupRequest # 3
    choice: { consumer: b, broker: 0 }
    changes:
      consumers.b.phase: stable → joining
      consumers.b.owned: "[orders-0] → []"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.calls.0.request.kind: Heartbeat → JoinGroup
      connections.b.calls.0.request.generation: 1 → absent
      connections.b.calls.0.request.protocolType: absent → consumer
      connections.b.calls.0.request.protocols: "absent → [{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta…"
      groupCoordinators.0.groups.app.timers: "absent → [{kind: Timeout, timer: memberJoin, memberIds: [b.1]}]"
  - action: AbandonGroupRequest # 4
    choice: { consumer: b }
    changes:
      connections.b.number: 0 → 1
      connections.b.broker: 0 → none
      connections.b.late: "none → {kind: JoinGroup, memberId: b.1, instanceId: none, protocolType: cons…"
      budgets.lateRequests: 1 → 0
  - action: HandleGroupRequest # 5
    choice: { consumer: b, broker: 0 }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 1 → 2
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      offsetsLog.committed.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      consumers.b.phase: joining → syncing
      consumers.b.epoch: 1 → 2
      consumers.b.watched: "[orders-0] → []"
      connections.b.broker: none → 0
      connections.b.calls.0.request.kind: JoinGroup → SyncGroup
      connections.b.calls.0.request.protocolType: consumer → absent
      connections.b.calls.0.request.protocols: "[{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta… → absent"
      connections.b.calls.0.request.generation: absent → 2
      connections.b.calls.0.request.assignments: absent → []
      groupCoordinators.0.groups.app.group.members.0.epoch: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.timers.0.timer: memberJoin → memberSync
      history.holders.orders-0.epoch: 1 → 2
  - action: HandleGroupRequest # 6
    choice: { consumer: b, broker: 0 }
    changes:
      consumers.b.phase: syncing → stable
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      connections.b.calls: "− {request: {kind: SyncGroup, memberId: b.1, instanceId: none, generati…"
      groupCoordinators.0.groups.app.timers: "[{kind: Timeout, timer: memberSync, memberIds: [b.1]}] → absent"
  - action: HandleLateGroupRequest # 7
    choice: { consumer: b, broker: 0 }
    changes:
      connections.b.late: "{kind: JoinGroup, memberId: b.1, instanceId: none, protocolType: cons… → none"
      groupCoordinators.0.groups.app.timers: "absent → [{kind: Timeout, timer: memberSync, memberIds: [b.1]}]"
  - action: ExpireMemberTimer # 8
    choice: { consumer: b, timer: memberSync, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "− {memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 1, state: …"
      connections.b.calls: "+ {request: {kind: Heartbeat, memberId: b.1, instanceId: none, generati…"
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "− {memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 1, state: …"
      groupCoordinators.0.groups.app.timers: "[{kind: Timeout, timer: memberSync, memberIds: [b.1]}] → absent"
      history.incidents: "{} → {timeout: {timer: sync}}"
      history.evicted: "[] → [b]"
