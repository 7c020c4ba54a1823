# awaited-predecessor: A healthy group rebalances minutes after a static member has repeated its JoinGroup.
# 1. A static member loses the response to its first join. The others finish the rebalance, and its retry gets a new id.
# 2. The group still waits for a SyncGroup from the old id, so the rebalance timeout triggers another rebalance.
# Fixed: No release has a fix. In the model, the group no longer waits for the old id of a replaced member.
#
# Violated: awaited-predecessor: A healthy group rebalances minutes after a static member has repeated its JoinGroup.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/awaited-predecessor.yaml

format: quorate-trace/2
property: no-needless-wait
says: "awaited-predecessor: A healthy group rebalances minutes after a static member has repeated its JoinGroup."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
found: { by: exhaustive, states: 29, depth: 6, shortest: true }
where: { timer: sync }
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
      budgets.consumerStarts: 1 → 0
  - action: ReceiveGroupAnswer # 2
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
      connections.b.calls.0.response: "held → {error: NONE, memberId: b.1, generation: 2, protocolName: range, lead…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1, b.1]"
  - action: ReceiveGroupAnswer # 3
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
      groupCoordinators.0.groups.app.group.members.1.assignment: '"" → orders-1'
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1, b.1] → [b.1]"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.holder: a.1 → s
      history.holders.orders-1.epoch: 1 → 2
  - action: DisconnectConsumer # 4
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.members.1.memberId: b.1 → b.2
      connections.b.number: 0 → 1
      connections.b.calls.0.response.memberId: b.1 → b.2
      connections.b.ids: 1 → 2
      groupCoordinators.0.groups.app.group.members.1.memberId: b.1 → b.2
      budgets.disconnects: 1 → 0
  - action: TimeOutRebalance # 5
    choice: { timer: sync, broker: 0 }
    changes:
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.pendingSync: "[b.1] → []"
      history.incidents: "{} → {timeout: {timer: sync}}"
