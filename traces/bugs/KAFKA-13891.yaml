# KAFKA-13891: A cooperative consumer loses all partitions if a faster member starts the second rebalance round first.
# 1. One member revokes a partition and rejoins, before another has sent its SyncGroup.
# 2. That one gets REBALANCE_IN_PROGRESS, forgets its generation, and loses everything.
# Fixed: The change for KAFKA-13891 was reverted.
#
# Violated: KAFKA-13891: A cooperative consumer loses all partitions if a faster member starts the second rebalance round first.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13891.yaml

format: quorate-trace/2
property: members-are-kept
says: "KAFKA-13891: A cooperative consumer loses all partitions if a faster member starts the second rebalance round first."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 3 } } }
  group: { refusedSync: resets }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    c: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 21, depth: 9, shortest: true }
where: { consumer: b, what: loses orders-2 }
steps:
  - action: StartConsumer # 1
    choice: { consumer: c }
    changes:
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → joining
      consumers.c.sentTopics: "[] → [orders]"
      consumers.c.rejoinNeeded: false → true
      consumers.c.isPrepared: false → true
      connections.c.broker: none → 0
      connections.c.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: none, protocolT…'
      connections.c.ids: 0 → 1
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → [c.1]"
      budgets.consumerStarts: 1 → 0
  - action: ReceiveGroupAnswer # 2
    choice: { consumer: c }
    changes:
      consumers.c.memberId: '"" → c.1'
      connections.a.calls: "+ {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
      connections.b.calls: "+ {request: {kind: Heartbeat, memberId: b.1, instanceId: none, generati…"
      connections.c.calls.0.request.memberId: '"" → c.1'
      connections.c.calls.0.response: "{error: MEMBER_ID_REQUIRED, memberId: c.1} → held"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: c.1, instanceId: none, protocols: [{name: cooperative-stic…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[c.1] → []"
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → joining
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls.0.request.kind: Heartbeat → JoinGroup
      connections.a.calls.0.request.generation: 3 → absent
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-0,orders-1|orders…"
      connections.a.calls.0.response: "{error: REBALANCE_IN_PROGRESS} → held"
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|orders-0,orders-1|orders-0,orders-1|2 → orders|orders-0,orders-1|orders-0,orders-1|3
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
  - action: ReceiveGroupAnswer # 4
    choice: { consumer: b }
    changes:
      consumers.b.phase: stable → joining
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.a.calls.0.response: "held → {error: NONE, memberId: a.1, generation: 4, protocolName: cooperative…"
      connections.b.calls.0.request.kind: Heartbeat → JoinGroup
      connections.b.calls.0.request.generation: 3 → absent
      connections.b.calls.0.request.protocolType: absent → consumer
      connections.b.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-2|orders-2|3}]"
      connections.b.calls.0.response.error: REBALANCE_IN_PROGRESS → NONE
      connections.b.calls.0.response.memberId: absent → b.1
      connections.b.calls.0.response.generation: absent → 4
      connections.b.calls.0.response.protocolName: absent → cooperative-sticky
      connections.b.calls.0.response.leader: absent → a.1
      connections.b.calls.0.response.members: absent → []
      connections.c.calls.0.response: "held → {error: NONE, memberId: c.1, generation: 4, protocolName: cooperative…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.0 → none
      groupCoordinators.0.groups.app.group.members.1.protocols.0.metadata: orders|||2 → orders|orders-2|orders-2|3
      groupCoordinators.0.groups.app.group.members.2.awaitingJoin: c.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1, c.1]"
  - action: ReceiveGroupAnswer # 5
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 3 → 4
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      consumers.a.phase: joining → syncing
      consumers.a.epoch: 3 → 4
      connections.a.calls.0.request.kind: JoinGroup → SyncGroup
      connections.a.calls.0.request.protocolType: consumer → absent
      connections.a.calls.0.request.protocols: "[{name: cooperative-sticky, metadata: orders|orders-0,orders-1|orders… → absent"
      connections.a.calls.0.request.generation: absent → 4
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: o…"
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 4 → absent
      connections.a.calls.0.response.protocolName: cooperative-sticky → absent
      connections.a.calls.0.response.leader: a.1 → absent
      connections.a.calls.0.response.members: "[{memberId: a.1, instanceId: none, metadata: orders|orders-0,orders-1… → absent"
      connections.a.calls.0.response.assignment: absent → orders-0
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1, c.1] → [b.1, c.1]"
      history.holders.orders-0.epoch: 3 → 4
      history.holders.orders-2.epoch: 3 → 4
  - action: ReceiveGroupAnswer # 6
    choice: { consumer: a }
    changes:
      consumers.a.phase: syncing → joining
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      connections.a.calls.0.request.kind: SyncGroup → JoinGroup
      connections.a.calls.0.request.generation: 4 → absent
      connections.a.calls.0.request.assignments: "[{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: o… → absent"
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-0|orders-0|4}]"
      connections.a.calls.0.response: "{error: NONE, assignment: orders-0} → held"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|orders-0,orders-1|orders-0,orders-1|3 → orders|orders-0|orders-0|4
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
      groupCoordinators.0.groups.app.group.pendingSync: "[b.1, c.1] → []"
  - action: ReceiveGroupAnswer # 7
    choice: { consumer: b }
    changes:
      consumers.b.phase: joining → syncing
      consumers.b.epoch: 3 → 4
      connections.b.calls.0.request.kind: JoinGroup → SyncGroup
      connections.b.calls.0.request.protocolType: consumer → absent
      connections.b.calls.0.request.protocols: "[{name: cooperative-sticky, metadata: orders|orders-2|orders-2|3}] → absent"
      connections.b.calls.0.request.generation: absent → 4
      connections.b.calls.0.request.assignments: absent → []
      connections.b.calls.0.response.error: NONE → REBALANCE_IN_PROGRESS
      connections.b.calls.0.response.memberId: b.1 → absent
      connections.b.calls.0.response.generation: 4 → absent
      connections.b.calls.0.response.protocolName: cooperative-sticky → absent
      connections.b.calls.0.response.leader: a.1 → absent
      connections.b.calls.0.response.members: "[] → absent"
  - action: ReceiveGroupAnswer # 8
    choice: { consumer: b }
    changes:
      consumers.b.phase: syncing → joining
      consumers.b.epoch: 4 → -1
      consumers.b.owned: "[orders-2] → []"
      connections.b.calls.0.request.kind: SyncGroup → JoinGroup
      connections.b.calls.0.request.generation: 4 → absent
      connections.b.calls.0.request.assignments: "[] → absent"
      connections.b.calls.0.request.protocolType: absent → consumer
      connections.b.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|||-1}]"
      connections.b.calls.0.response: "{error: REBALANCE_IN_PROGRESS} → held"
      groupCoordinators.0.groups.app.group.members.1.protocols.0.metadata: orders|orders-2|orders-2|3 → orders|||-1
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: none → b.0
      history.incidents.dropped: "absent → {consumer: b, what: loses orders-2}"
