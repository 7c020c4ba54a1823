# second-assignment: If the leader of a classic group assigns twice in one generation, the members get the first assignment, and a new partition stays unassigned.
# 1. The coordinator moves during a rebalance, and the new one repeats the generation. So the metadata of a Java leader stays the same when it rejoins.
# 2. The leader sends its assignment and loses its connection. It rejoins in the same generation, sees a new partition, and assigns again.
# 3. The members get the first assignment, but the leader assumes that the partition is assigned. If the first was not committed yet, the log also stores the second.
# Fixed: No release has a fix. In the model, the group rebalances if the leader's second assignment differs, or arrives before the first is committed.
#
# Violated: second-assignment: If the leader of a classic group assigns twice in one generation, the members get the first assignment, and a new partition stays unassigned.
# The trace has 5 steps, and 4 after faults stop.
# See it happen: quorate replay traces/bugs/second-assignment.yaml

format: quorate-trace/2
property: groups-settle
says: "second-assignment: If the leader of a classic group assigns twice in one generation, the members get the first assignment, and a new partition stays unassigned."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: false, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, partitionsAdded: 2, disconnects: 1,
    coordinatorChanges: 1 }
found: { by: exhaustive, states: 121, depth: 6, shortest: true }
where: { what: "Nobody owns orders-2, although a member subscribes to it" }
steps:
  - action: AddPartition # 1
    choice: { topic: orders }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      ends: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      consumers.a.phase: stable → syncing
      consumers.a.epoch: 1 → 2
      consumers.a.owned: "[orders-0] → []"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      consumers.a.watched: "[orders-0] → [orders-0, orders-1]"
      connections.a.calls: "+ {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
      groupCoordinators.0.groups.app.group.state: Stable → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: none → a.0
      groupCoordinators.0.waiting: "+ {groupId: app, end: 1, records: [{groupId: app, group: {type: classic…"
      budgets.partitionsAdded: 2 → 1
  - action: MoveGroupCoordinator # 2
    choice: { lost: 1 }
    changes:
      offsetsLog.tail: "− {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      consumers.a.phase: syncing → joining
      connections.a.broker: 0 → none
      connections.a.calls.0.request.kind: SyncGroup → JoinGroup
      connections.a.calls.0.request.generation: 2 → absent
      connections.a.calls.0.request.assignments: "[{memberId: a.1, assignment: orders-0,orders-1}] → absent"
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: range, metadata: orders|||2}, {name: cooperative-sticky, meta…"
      connections.a.calls.0.response: held → sent
      groupCoordinators.0: "{leaderEpoch: 0, groups: {app: {group: {type: classic, state: Complet… → none"
      budgets.coordinatorChanges: 1 → 0
  - action: LoadGroups # 3
    choice: { broker: 0 }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      consumers.a.phase: joining → syncing
      connections.a.broker: none → 0
      connections.a.calls.0.request.kind: JoinGroup → SyncGroup
      connections.a.calls.0.request.protocolType: consumer → absent
      connections.a.calls.0.request.protocols: "[{name: range, metadata: orders|||2}, {name: cooperative-sticky, meta… → absent"
      connections.a.calls.0.request.generation: absent → 2
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0,orders-1}]"
      connections.a.calls.0.response: sent → held
      groupCoordinators.0: "none → {leaderEpoch: 0, groups: {app: {group: {type: classic, state: Complet…"
      history.displaced: "[] → [a]"
  - action: AddPartition # 4
    choice: { topic: orders }
    changes:
      ends.orders-2: absent → 0
      budgets.partitionsAdded: 1 → 0
  - action: DisconnectConsumer # 5
    choice: { consumer: a }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      consumers.a.watched: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      connections.a.number: 0 → 1
      connections.a.calls.0.request.assignments.0.assignment: orders-0,orders-1 → orders-0,orders-1,orders-2
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: a.0 → a.1
      groupCoordinators.0.waiting: "+ {groupId: app, end: 2, records: [{groupId: app, group: {type: classic…"
      budgets.disconnects: 1 → 0
healing:
  - action: ReplicateGroupRecord # 1
    choice: {}
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||2
      offsetsLog.committed.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      offsetsLog.tail: "− {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      groupCoordinators.0.waiting.0.end: 1 → 0
      groupCoordinators.0.waiting.1.end: 2 → 1
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1: "absent → {holder: a.1, epoch: 2, type: classic}"
  - action: AnswerAfterReplication # 2
    choice: { broker: 0 }
    changes:
      consumers.a.phase: syncing → stable
      consumers.a.owned: "[] → [orders-0, orders-1]"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      connections.a.calls: "− {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: a.1 → none
      groupCoordinators.0.waiting: "− {groupId: app, end: 0, records: [{groupId: app, group: {type: classic…"
      history.displaced: "[a] → []"
  - action: ReplicateGroupRecord # 3
    choice: {}
    changes:
      offsetsLog.committed.app.group.members.0.assignment: orders-0,orders-1 → orders-0,orders-1,orders-2
      offsetsLog.tail: "− {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      groupCoordinators.0.waiting.0.end: 1 → 0
      history.holders.orders-2: "absent → {holder: a.1, epoch: 2, type: classic}"
  - action: AnswerAfterReplication # 4
    choice: { broker: 0 }
    changes:
      groupCoordinators.0.waiting: "− {groupId: app, end: 0, records: [{groupId: app, group: {type: classic…"
