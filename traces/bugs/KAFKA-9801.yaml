# KAFKA-9801: A static member that restarts while the group leader assigns gets no partitions, so its share is not consumed.
# 1. The leader gets the members, and one of them restarts under a new id.
# 2. The assignment names the old id, so the new process gets nothing.
# Fixed: The member's return triggers another rebalance.
#
# Violated: KAFKA-9801: A static member that restarts while the group leader assigns gets no partitions, so its share is not consumed.
# The trace has 4 steps, and 4 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-9801.yaml

format: quorate-trace/2
property: groups-settle
says: "KAFKA-9801: A static member that restarts while the group leader assigns gets no partitions, so its share is not consumed."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { returnWhileCompleting: answered }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCloses: 0 }
found: { by: exhaustive, states: 53, depth: 5, shortest: true }
where: { what: "Nobody owns orders-1, although a member subscribes to it" }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
      connections.b.broker: none → 0
      connections.b.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: s, protocolType…'
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: s, protocols: [{name: range, metadata: or…"
      budgets.consumerStarts: 2 → 1
  - action: CrashConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: running → crashed
      consumers.b.topics: "[orders] → []"
      consumers.b.phase: joining → unjoined
      consumers.b.sentTopics: "[orders] → []"
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      connections.b.number: 0 → 1
      connections.b.broker: 0 → none
      connections.b.calls: '− {request: {kind: JoinGroup, memberId: "", instanceId: s, protocolType…'
      budgets.consumerCrashes: 1 → 0
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → joining
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls.0.request.kind: Heartbeat → JoinGroup
      connections.a.calls.0.request.generation: 1 → absent
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta…"
      connections.a.calls.0.response.error: REBALANCE_IN_PROGRESS → NONE
      connections.a.calls.0.response.memberId: absent → a.1
      connections.a.calls.0.response.generation: absent → 2
      connections.a.calls.0.response.protocolName: absent → range
      connections.a.calls.0.response.leader: absent → a.1
      connections.a.calls.0.response.members: "absent → [{memberId: a.1, instanceId: none, metadata: orders|||1}, {memberId: …"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: StartConsumer # 4
    choice: { consumer: b }
    changes:
      consumers.b.status: crashed → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.broker: none → 0
      connections.b.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: s, protocolType…'
      connections.b.ids: 1 → 2
      groupCoordinators.0.groups.app.group.members.1.memberId: b.1 → b.2
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1] → [a.1]"
      budgets.consumerStarts: 1 → 0
      history.formerIds: "{} → {b: 1}"
healing:
  - action: ReceiveGroupAnswer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.a.phase: joining → syncing
      consumers.a.epoch: 1 → 2
      connections.a.calls.0.request.kind: JoinGroup → SyncGroup
      connections.a.calls.0.request.protocolType: consumer → absent
      connections.a.calls.0.request.protocols: "[{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta… → absent"
      connections.a.calls.0.request.generation: absent → 2
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: o…"
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 2 → absent
      connections.a.calls.0.response.protocolName: range → absent
      connections.a.calls.0.response.leader: a.1 → absent
      connections.a.calls.0.response.members: "[{memberId: a.1, instanceId: none, metadata: orders|||1}, {memberId: … → absent"
      connections.a.calls.0.response.assignment: absent → orders-0
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1] → []"
      history.holders.orders-0.epoch: 1 → 2
  - action: ReceiveGroupAnswer # 2
    choice: { consumer: b }
    changes:
      consumers.b.phase: joining → syncing
      consumers.b.memberId: '"" → b.2'
      consumers.b.epoch: -1 → 2
      connections.b.calls.0.request.kind: JoinGroup → SyncGroup
      connections.b.calls.0.request.memberId: '"" → b.2'
      connections.b.calls.0.request.protocolType: consumer → absent
      connections.b.calls.0.request.protocols: "[{name: range, metadata: orders|||-1}, {name: cooperative-sticky, met… → absent"
      connections.b.calls.0.request.generation: absent → 2
      connections.b.calls.0.request.assignments: absent → []
      connections.b.calls.0.response.memberId: b.2 → absent
      connections.b.calls.0.response.generation: 2 → absent
      connections.b.calls.0.response.protocolName: range → absent
      connections.b.calls.0.response.leader: a.1 → absent
      connections.b.calls.0.response.members: "[] → absent"
      connections.b.calls.0.response.assignment: absent → ""
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: a }
    changes:
      consumers.a.phase: syncing → stable
      consumers.a.owned: "[] → [orders-0]"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      connections.a.calls: "− {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
  - action: ReceiveGroupAnswer # 4
    choice: { consumer: b }
    changes:
      consumers.b.phase: syncing → stable
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      connections.b.calls: "− {request: {kind: SyncGroup, memberId: b.2, instanceId: s, generation:…"
