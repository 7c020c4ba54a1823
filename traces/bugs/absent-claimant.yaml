# absent-claimant: A static cooperative member that has missed a rebalance rejoins, and overwrites the new owner's offset.
# 1. A static member is about to rejoin, and is silent for the rebalance timeout. Its session is longer, so it stays a member, but a partition moves.
# 2. Its join is admitted, so it revokes the partition in place of losing it. Its commit has the current generation, and is stored.
# Fixed: No release has a fix. In the model, a static member that has missed a rebalance gets UNKNOWN_MEMBER_ID.
#
# Violated: absent-claimant: A static cooperative member that has missed a rebalance rejoins, and overwrites the new owner's offset.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/absent-claimant.yaml

format: quorate-trace/2
property: only-holders-commit
says: "absent-claimant: A static cooperative member that has missed a rebalance rejoins, and overwrites the new owner's offset."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], instanceId: s, autoCommit: false, commitOnRevoke: true, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, consumerPauses: 1 }
found: { by: exhaustive, states: 1907, depth: 13, shortest: true }
where: { consumer: a, partition: orders-1, other: b }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      budgets.consumerStarts: 1 → 0
  - action: Rebalance # 2
    choice: { consumer: b }
    changes:
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → [b.1]"
  - action: Rebalance # 3
    choice: { consumer: b }
    changes:
      connections.b.calls: "+ {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: cooperative-stic…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[b.1] → []"
  - action: SendGroupHeartbeat # 4
    choice: { consumer: a }
    changes:
      consumers.a.rejoinNeeded: false → true
  - action: PauseConsumer # 5
    choice: { consumer: a }
    changes:
      consumers.a.status: running → paused
      budgets.consumerPauses: 1 → 0
  - action: TimeOutRebalance # 6
    choice: { timer: join, broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.leader: a.1 → b.1
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: s, protocols: [{name: cooperative-sticky… → [{memberId: a.1, instanceId: s, protocols: [{name: cooperative-sticky…"
      consumers.b.phase: joining → stable
      consumers.b.epoch: -1 → 2
      consumers.b.received: none → [orders-1]
      consumers.b.rejoinNeeded: true → false
      consumers.b.watched: "[] → [orders-0, orders-1]"
      connections.b.calls: "− {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.members.1.assignment: '"" → orders-1'
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1]"
      history.{evicted,displaced}: "[] → [a]"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.holder: s → b.1
      history.holders.orders-1.epoch: 1 → 2
  - action: Rebalance # 7
    choice: { consumer: b }
    changes:
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.received: "[orders-1] → none"
      consumers.b.isPrepared: true → false
  - action: ResumeConsumer # 8
    choice: { consumer: a }
    changes:
      consumers.a.status: paused → running
  - action: Rebalance # 9
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → joining
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.1, instanceId: s, protocolTyp…"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0,orders-1|orders-0,orders-1|1
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
      groupCoordinators.0.groups.app.group.pendingSync: "[a.1] → []"
  - action: SendGroupHeartbeat # 10
    choice: { consumer: b }
    changes:
      consumers.b.rejoinNeeded: false → true
  - action: Rebalance # 11
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0,orders-1|orders-0,orders-1|1
      offsetsLog.committed.app.group.members.1.protocols.0.metadata: orders|||-1 → orders|orders-1|orders-1|2
      consumers.a.phase: joining → stable
      consumers.a.epoch: 1 → 3
      consumers.a.received: none → [orders-0]
      consumers.{a,b}.rejoinNeeded: true → false
      consumers.a.watched: "[orders-0, orders-1] → []"
      consumers.b.epoch: 2 → 3
      consumers.b.received: none → [orders-1]
      consumers.b.isPrepared: false → true
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.1, instanceId: s, protocolTyp…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.0 → none
      groupCoordinators.0.groups.app.group.members.1.protocols.0.metadata: orders|||-1 → orders|orders-1|orders-1|2
      history.holders.orders-0.epoch: 2 → 3
      history.holders.orders-1.epoch: 2 → 3
  - action: Rebalance # 12
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-1: 0}"
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      consumers.a.positions: "{orders-0: 0, orders-1: 0} → {orders-0: 0}"
      consumers.a.received: "[orders-0] → none"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: true → false
      groupCoordinators.0.groups.app.offsets: "{} → {orders-1: 0}"
      history.incidents.foreignCommit: "absent → {consumer: a, partition: orders-1, other: b}"
      history.{evicted,displaced}: "[a] → []"
      history.acknowledgedOffsets: "{} → {orders-1: 0}"
