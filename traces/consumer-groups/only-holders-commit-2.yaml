# Violated: The coordinator accepts no commit for a partition that another member holds. Wrong here: a classic group accepts a commit from an old generation
# The trace has 9 steps.
# See it happen: quorate replay traces/consumer-groups/only-holders-commit-2.yaml

format: quorate-trace/2
property: only-holders-commit
says: "The coordinator accepts no commit for a partition that another member holds. Wrong here: a classic group accepts a commit from an old generation"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { commitCheck: anyGeneration }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, lateRequests: 1 }
found: { by: exhaustive, states: 1414, depth: 10, shortest: true }
where: { consumer: a, partition: orders-1, other: b }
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
      connections.b.calls: "+ {request: {kind: JoinGroup, memberId: , instanceId: none, protocolTyp…"
      budgets.consumerStarts: 1 → 0
  - action: HandleGroupRequest # 2
    choice: { consumer: b, broker: 0 }
    changes:
      consumers.b.memberId: " → b.1"
      connections.b.broker: none → 0
      connections.b.calls.0.request.memberId: " → b.1"
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → [b.1]"
  - action: HandleGroupRequest # 3
    choice: { consumer: b, broker: 0 }
    changes:
      connections.a.calls: "+ {request: {kind: Heartbeat, memberId: a.1, instanceId: none, generati…"
      connections.b.calls.0.response: sent → held
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: range, metadata:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[b.1] → []"
  - action: HandleGroupRequest # 4
    choice: { consumer: a, broker: 0 }
    changes:
      consumers.a.tasks: "+ {does: awaitCommit}  + {does: prepareJoin}  + {does: join}"
      consumers.a.rejoinNeeded: false → true
      connections.a.calls.0.request.kind: Heartbeat → OffsetCommit
      connections.a.calls.0.request.offsets: "absent → {orders-0: 0, orders-1: 0}"
  - action: AbandonGroupRequest # 5
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.broker: 0 → none
      connections.a.late: "none → {kind: OffsetCommit, memberId: a.1, instanceId: none, generation: 1, …"
      budgets.lateRequests: 1 → 0
  - action: HandleGroupRequest # 6
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 0, orders-1: 0}"
      consumers.a.phase: stable → joining
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.positions: "{orders-0: 0, orders-1: 0} → {}"
      consumers.a.uncommitted: "[orders-0, orders-1] → []"
      consumers.a.tasks: "− {does: awaitCommit}  − {does: prepareJoin}  − {does: join}"
      consumers.a.isPrepared: false → true
      connections.a.broker: none → 0
      connections.a.calls.0.request.kind: OffsetCommit → JoinGroup
      connections.a.calls.0.request.generation: 1 → absent
      connections.a.calls.0.request.offsets: "{orders-0: 0, orders-1: 0} → absent"
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta…"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 0, orders-1: 0}"
      history.acknowledgedOffsets: "{} → {orders-0: 0, orders-1: 0}"
  - action: HandleGroupRequest # 7
    choice: { consumer: a, broker: 0 }
    changes:
      consumers.{a,b}.phase: joining → syncing
      consumers.a.epoch: 1 → 2
      consumers.b.epoch: -1 → 2
      connections.{a,b}.calls.0.request.kind: JoinGroup → SyncGroup
      connections.{a,b}.calls.0.request.protocolType: consumer → absent
      connections.a.calls.0.request.protocols: "[{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta… → absent"
      connections.{a,b}.calls.0.request.generation: absent → 2
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: o…"
      connections.b.calls.0.request.protocols: "[{name: range, metadata: orders|||-1}, {name: cooperative-sticky, met… → absent"
      connections.b.calls.0.request.assignments: absent → []
      connections.b.calls.0.response: held → sent
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: HandleGroupRequest # 8
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.a.phase: syncing → stable
      consumers.a.owned: "[] → [orders-0]"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      connections.a.calls.0.request.kind: SyncGroup → OffsetFetch
      connections.a.calls.0.request.memberId: a.1 → absent
      connections.a.calls.0.request.instanceId: none → absent
      connections.a.calls.0.request.generation: 2 → absent
      connections.a.calls.0.request.assignments: "[{memberId: a.1, assignment: orders-0}, {memberId: b.1, assignment: o… → absent"
      connections.a.calls.0.request.member: absent → none
      connections.a.calls.0.request.partitions: absent → [orders-0]
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.members.1.assignment: " → orders-1"
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1] → [b.1]"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 1 → 2
  - action: HandleLateGroupRequest # 9
    choice: { consumer: a, broker: 0 }
    changes:
      connections.a.late: "{kind: OffsetCommit, memberId: a.1, instanceId: none, generation: 1, … → none"
      history.incidents.foreignCommit: "absent → {consumer: a, partition: orders-1, other: b}"
