# KAFKA-13406: With a cooperative assignor, the group leader throws if a member claims a partition from an earlier generation.
# 1. A member misses the response to its SyncGroup, and so does not revoke a partition.
# 2. In the next round it still claims it. The leader moves the partition, and its own check throws.
# Fixed: The leader does not check the result of the built-in assignor.
#
# Violated: KAFKA-13406: With a cooperative assignor, the group leader throws if a member claims a partition from an earlier generation.
# The trace has 9 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13406.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "KAFKA-13406: With a cooperative assignor, the group leader throws if a member claims a partition from an earlier generation."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 3 } } }
  group: { oldClaims: fatal }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, partitionsAdded: 1, disconnects: 1 }
found: { by: exhaustive, states: 367, depth: 10, shortest: true }
where: { consumer: a, error: IllegalStateException }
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
  - action: AddPartition # 2
    choice: { topic: orders }
    changes:
      ends.orders-3: absent → 0
      consumers.a.phase: stable → joining
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0,orders-1,orders-2|orders-0,orders-1,orders-2|1
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
      budgets.partitionsAdded: 1 → 0
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: b }
    changes:
      consumers.b.memberId: '"" → b.1'
      connections.a.calls.0.response: "held → {error: NONE, memberId: a.1, generation: 2, protocolName: cooperative…"
      connections.b.calls.0.request.memberId: '"" → b.1'
      connections.b.calls.0.response.error: MEMBER_ID_REQUIRED → NONE
      connections.b.calls.0.response.generation: absent → 2
      connections.b.calls.0.response.protocolName: absent → cooperative-sticky
      connections.b.calls.0.response.leader: absent → a.1
      connections.b.calls.0.response.members: absent → []
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[b.1] → []"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: ReceiveGroupAnswer # 4
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      consumers.a.phase: joining → syncing
      consumers.a.epoch: 1 → 2
      consumers.a.watched: + orders-3
      connections.a.calls.0.request.kind: JoinGroup → SyncGroup
      connections.a.calls.0.request.protocolType: consumer → absent
      connections.a.calls.0.request.protocols: "[{name: cooperative-sticky, metadata: orders|orders-0,orders-1,orders… → absent"
      connections.a.calls.0.request.generation: absent → 2
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0,orders-1}, {memberId: b.1, assi…"
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 2 → absent
      connections.a.calls.0.response.protocolName: cooperative-sticky → absent
      connections.a.calls.0.response.leader: a.1 → absent
      connections.a.calls.0.response.members: "[{memberId: a.1, instanceId: none, metadata: orders|orders-0,orders-1… → absent"
      connections.a.calls.0.response.assignment: absent → orders-0,orders-1
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1,orders-2 → orders-0,orders-1
      groupCoordinators.0.groups.app.group.members.1.assignment: '"" → orders-3'
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1] → [b.1]"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.epoch: 1 → 2
      history.holders.orders-3: "absent → {holder: b.1, epoch: 2, type: classic}"
  - action: ReceiveGroupAnswer # 5
    choice: { consumer: b }
    changes:
      consumers.b.phase: joining → syncing
      consumers.b.epoch: -1 → 2
      connections.b.calls.0.request.kind: JoinGroup → SyncGroup
      connections.b.calls.0.request.protocolType: consumer → absent
      connections.b.calls.0.request.protocols: "[{name: cooperative-sticky, metadata: orders|||-1}] → absent"
      connections.b.calls.0.request.generation: absent → 2
      connections.b.calls.0.request.assignments: absent → []
      connections.b.calls.0.response.memberId: b.1 → absent
      connections.b.calls.0.response.generation: 2 → absent
      connections.b.calls.0.response.protocolName: cooperative-sticky → absent
      connections.b.calls.0.response.leader: a.1 → absent
      connections.b.calls.0.response.members: "[] → absent"
      connections.b.calls.0.response.assignment: absent → orders-3
      groupCoordinators.0.groups.app.group.pendingSync: "[b.1] → []"
  - action: DisconnectConsumer # 6
    choice: { consumer: a }
    changes:
      consumers.a.phase: syncing → joining
      connections.a.number: 0 → 1
      connections.a.calls.0.request.kind: SyncGroup → JoinGroup
      connections.a.calls.0.request.generation: 2 → absent
      connections.a.calls.0.request.assignments: "[{memberId: a.1, assignment: orders-0,orders-1}, {memberId: b.1, assi… → absent"
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-0,orders-1,orders…"
      connections.a.calls.0.response: "{error: NONE, assignment: orders-0,orders-1} → held"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.1
      budgets.disconnects: 1 → 0
  - action: ReceiveGroupAnswer # 7
    choice: { consumer: b }
    changes:
      consumers.b.phase: syncing → stable
      consumers.b.owned: "[] → [orders-3]"
      consumers.b.applied: none → [orders-3]
      consumers.b.appliedIn: -1 → 2
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      connections.b.calls.0.request.kind: SyncGroup → Heartbeat
      connections.b.calls.0.request.assignments: "[] → absent"
      connections.b.calls.0.response: "{error: NONE, assignment: orders-3} → {error: REBALANCE_IN_PROGRESS}"
  - action: ReceiveGroupAnswer # 8
    choice: { consumer: b }
    changes:
      consumers.b.phase: stable → joining
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.a.calls.0.response: "held → {error: NONE, memberId: a.1, generation: 3, protocolName: cooperative…"
      connections.b.calls.0.request.kind: Heartbeat → JoinGroup
      connections.b.calls.0.request.generation: 2 → absent
      connections.b.calls.0.request.protocolType: absent → consumer
      connections.b.calls.0.request.protocols: "absent → [{name: cooperative-sticky, metadata: orders|orders-3|orders-3|2}]"
      connections.b.calls.0.response.error: REBALANCE_IN_PROGRESS → NONE
      connections.b.calls.0.response.memberId: absent → b.1
      connections.b.calls.0.response.generation: absent → 3
      connections.b.calls.0.response.protocolName: absent → cooperative-sticky
      connections.b.calls.0.response.leader: absent → a.1
      connections.b.calls.0.response.members: absent → []
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.1 → none
      groupCoordinators.0.groups.app.group.members.1.protocols.0.metadata: orders|||-1 → orders|orders-3|orders-3|2
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: ReceiveGroupAnswer # 9
    choice: { consumer: a }
    changes:
      consumers.a.status: running → failed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: joining → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0, orders-1, orders-2] → []"
      consumers.a.applied: "[orders-0, orders-1, orders-2] → none"
      consumers.a.appliedIn: 1 → -1
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      consumers.a.watched: − orders-0  − orders-1  − orders-2  − orders-3
      connections.a.broker: 0 → none
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…"
      history.incidents.fatal: "absent → {consumer: a, error: IllegalStateException}"
