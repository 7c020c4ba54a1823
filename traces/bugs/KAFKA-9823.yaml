# KAFKA-9823: An error response to an old heartbeat makes a healthy consumer lose its partitions.
# 1. A heartbeat waits behind the consumer's JoinGroup, and is rejected for its old generation.
# 2. The consumer has the new generation by then, and forgets it.
# Fixed: A consumer remembers the generation in which it sent each request.
#
# Violated: KAFKA-9823: An error response to an old heartbeat makes a healthy consumer lose its partitions.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-9823.yaml

format: quorate-trace/2
property: members-are-kept
says: "KAFKA-9823: An error response to an old heartbeat makes a healthy consumer lose its partitions."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { oldErrors: obeyed }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, earlyHeartbeats: 1 }
found: { by: exhaustive, states: 38, depth: 9, shortest: true }
where: { consumer: a, what: "loses orders-0, orders-1" }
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
      connections.b.broker: none → 0
      connections.b.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: none, protocolT…'
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → [b.1]"
      budgets.consumerStarts: 1 → 0
  - action: ReceiveGroupAnswer # 2
    choice: { consumer: b }
    changes:
      consumers.b.memberId: '"" → b.1'
      connections.b.calls.0.request.memberId: '"" → b.1'
      connections.b.calls.0.response: "{error: MEMBER_ID_REQUIRED, memberId: b.1} → held"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: cooperative-stic…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[b.1] → []"
  - action: SendGroupHeartbeat # 3
    choice: { consumer: a }
    changes:
      connections.a.calls: "+ {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
  - action: ReceiveGroupAnswer # 4
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → joining
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls.0.request.kind: Heartbeat → JoinGroup
      connections.a.calls.0.request.generation: 1 → absent
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-0,orders-1|orders…"
      connections.a.calls.0.response.error: REBALANCE_IN_PROGRESS → NONE
      connections.a.calls.0.response.memberId: absent → a.1
      connections.a.calls.0.response.generation: absent → 2
      connections.a.calls.0.response.protocolName: absent → cooperative-sticky
      connections.a.calls.0.response.leader: absent → a.1
      connections.a.calls.0.response.members: "absent → [{memberId: a.1, instanceId: none, metadata: orders|orders-0,orders-1…"
      connections.b.calls.0.response: "held → {error: NONE, memberId: b.1, generation: 2, protocolName: cooperative…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0,orders-1|orders-0,orders-1|1
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: SendEarlyHeartbeat # 5
    choice: { consumer: a }
    changes:
      connections.a.calls: "+ {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
      budgets.earlyHeartbeats: 1 → 0
  - action: ReceiveGroupAnswer # 6
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      consumers.a.phase: joining → syncing
      consumers.a.epoch: 1 → 2
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…  + {request: {kind: SyncGroup, memberId: a.1, instanceId: none, ge…"
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1] → [b.1]"
      history.holders.orders-0.epoch: 1 → 2
  - action: ReceiveGroupAnswer # 7
    choice: { consumer: a }
    changes:
      consumers.a.phase: syncing → unjoined
      consumers.a.epoch: 2 → -1
      consumers.a.isPrepared: true → false
      connections.a.calls: "− {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
  - action: ReceiveGroupAnswer # 8
    choice: { consumer: a }
    changes:
      consumers.a.phase: unjoined → joining
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.isPrepared: false → true
      connections.a.calls.0.request.kind: SyncGroup → JoinGroup
      connections.a.calls.0.request.generation: 2 → absent
      connections.a.calls.0.request.assignments: '[{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: "… → absent'
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|||-1}]"
      connections.a.calls.0.response: "{error: NONE, assignment: orders-0} → held"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|orders-0,orders-1|orders-0,orders-1|1 → orders|||-1
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
      groupCoordinators.0.groups.app.group.pendingSync: "[b.1] → []"
      history.incidents.dropped: 'absent → {consumer: a, what: "loses orders-0, orders-1"}'
