# forgotten-successor: A static member that returns during a rebalance is fenced by its own old id if the coordinator then moves.
# 1. A static member joins without an id while the group rebalances, and gets a new one. The coordinator moves before the assignment is written.
# 2. The new coordinator loads the old id. It responds to the only running process with FENCED_INSTANCE_ID, which is fatal.
# Fixed: No release has a fix. In the model, a new coordinator returns UNKNOWN_MEMBER_ID while it knows only the id from its log.
#
# Violated: forgotten-successor: A static member that returns during a rebalance is fenced by its own old id if the coordinator then moves.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/forgotten-successor.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "forgotten-successor: A static member that returns during a rebalance is fenced by its own old id if the coordinator then moves."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ requests, answers, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 0, consumerCrashes: 0, slowPolls: 1, coordinatorChanges: 1 }
found: { by: exhaustive, states: 158, depth: 7, shortest: true }
where: { consumer: a, error: FENCED_INSTANCE_ID }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.tasks: "+ {does: revoked, partitions: [orders-1]}  + {does: leave}"
      budgets.consumerCloses: 1 → 0
  - action: EndCallback # 2
    choice: { consumer: b }
    changes:
      consumers.a.tasks: "+ {does: revoked, partitions: [orders-0]}  + {does: join}"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      consumers.b.status: running → closed
      consumers.b.topics: "[orders] → []"
      consumers.b.phase: stable → unjoined
      consumers.b.memberId: b.1 → ""
      consumers.b.epoch: 2 → -1
      consumers.b.owned: "[orders-1] → []"
      consumers.b.tasks: "− {does: revoked, partitions: [orders-1]}  − {does: leave}"
      consumers.b.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o… → [{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o…"
  - action: ExceedPollInterval # 3
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.isOverdue: false → true
      consumers.a.isPrepared: true → false
      budgets.slowPolls: 1 → 0
      history.{evicted,displaced}: "[] → [a]"
  - action: EndCallback # 4
    choice: { consumer: a }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 3, p…"
      consumers.a.phase: unjoined → syncing
      consumers.a.memberId: '"" → a.2'
      consumers.a.epoch: -1 → 3
      consumers.a.owned: "[orders-0] → []"
      consumers.a.tasks: "− {does: revoked, partitions: [orders-0]}  − {does: join}"
      consumers.a.isOverdue: true → false
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: SyncGroup, memberId: a.2, instanceId: s, generation:…"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.leader: a.1 → a.2
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → a.2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||1 → orders|||-1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||1 → orders|||-1
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: none → a.0
      groupCoordinators.0.waiting: "+ {groupId: app, end: 1, records: [{groupId: app, group: {type: classic…"
      history.evicted: "[a] → []"
  - action: MoveGroupCoordinator # 5
    choice: { lost: 1 }
    changes:
      offsetsLog.tail: "− {groupId: app, group: {type: classic, state: Stable, generation: 3, p…"
      consumers.a.phase: syncing → joining
      connections.{a,b}.broker: 0 → none
      connections.a.calls.0.request.kind: SyncGroup → JoinGroup
      connections.a.calls.0.request.generation: 3 → absent
      connections.a.calls.0.request.assignments: "[{memberId: a.2, assignment: orders-0,orders-1}] → absent"
      connections.a.calls.0.request.protocolType: absent → consumer
      connections.a.calls.0.request.protocols: "absent → [{name: range, metadata: orders|||3}, {name: cooperative-sticky, meta…"
      connections.a.calls.0.response: held → sent
      groupCoordinators.0: "{leaderEpoch: 0, groups: {app: {group: {type: classic, state: Complet… → none"
      budgets.coordinatorChanges: 1 → 0
  - action: LoadGroups # 6
    choice: { broker: 0 }
    changes:
      consumers.a.status: running → failed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: joining → unjoined
      consumers.a.memberId: a.2 → ""
      consumers.a.epoch: 3 → -1
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      consumers.a.watched: "[orders-0, orders-1] → []"
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.2, instanceId: s, protocolTyp…"
      groupCoordinators.0: "none → {leaderEpoch: 0, groups: {app: {group: {type: classic, state: Stable,…"
      history.incidents.fatal: "absent → {consumer: a, error: FENCED_INSTANCE_ID}"
      history.orphanedIds: "[] → [a.1, b.1]"
