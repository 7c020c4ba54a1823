# returning-claimant: A KIP-848 group readmits a removed classic member, which then overwrites the new owner's offset.
# 1. A cooperative member is about to rejoin, and exceeds its session timeout. Its partition goes to another member.
# 2. Its join is admitted, so it revokes the partition in place of losing it. Its commit has the current epoch, and is stored.
# Fixed: No release has a fix. In the model, an unknown member that claims partitions gets UNKNOWN_MEMBER_ID.
#
# Violated: returning-claimant: A KIP-848 group readmits a removed classic member, which then overwrites the new owner's offset.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/returning-claimant.yaml

format: quorate-trace/2
property: only-holders-commit
says: "returning-claimant: A KIP-848 group readmits a removed classic member, which then overwrites the new owner's offset."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: false, commitOnRevoke: true, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, consumerPauses: 1 }
found: { by: exhaustive, states: 734, depth: 11, shortest: true }
where: { consumer: a, partition: orders-0, other: b }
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
      consumers.b.epoch: -1 → 0
      consumers.b.owes: nothing → everything
      connections.b.ids: 0 → 1
  - action: SendGroupHeartbeat # 3
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 1 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: cooperative-sticky → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 2
      offsetsLog.committed.app.group.assignmentEpoch: absent → 2
      offsetsLog.committed.app.group.partitions: absent → [orders-0]
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 2
      consumers.b.received: none → []
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.owes: everything → nothing
      connections.b.broker: none → 0
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: Stable → absent
      groupCoordinators.0.groups.app.group.generation: 1 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: cooperative-sticky → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → absent"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → absent"
      groupCoordinators.0.groups.app.group.groupEpoch: absent → 2
      groupCoordinators.0.groups.app.group.assignmentEpoch: absent → 2
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0]
      history.holders.orders-0.type: classic → consumer
  - action: SendGroupHeartbeat # 4
    choice: { consumer: a }
    changes:
      consumers.a.rejoinNeeded: false → true
      groupCoordinators.0.groups.app.timers: "absent → [{kind: Timeout, timer: memberJoin, memberIds: [a.1]}]"
  - action: PauseConsumer # 5
    choice: { consumer: a }
    changes:
      consumers.a.status: running → paused
      budgets.consumerPauses: 1 → 0
  - action: ExpireMember # 6
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state: …"
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state: …"
      groupCoordinators.0.groups.app.timers: "[{kind: Timeout, timer: memberJoin, memberIds: [a.1]}] → absent"
      history.{evicted,displaced}: "[] → [a]"
  - action: ResumeConsumer # 7
    choice: { consumer: a }
    changes:
      consumers.a.status: paused → running
  - action: Rebalance # 8
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 3 → 4
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 4
      offsetsLog.committed.app.group.members: "[{memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      consumers.a.epoch: 1 → 4
      consumers.a.received: none → []
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: false → true
      consumers.a.watched: "[orders-0] → []"
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 4
      groupCoordinators.0.groups.app.group.members: "[{memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: b.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
  - action: SendGroupHeartbeat # 9
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → 4
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 2
      offsetsLog.committed.app.group.members.0.assigned: "{} → {orders-0: 4}"
      consumers.b.epoch: 2 → 4
      consumers.b.received: "[] → [orders-0]"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → 4
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → 2
      groupCoordinators.0.groups.app.group.members.0.assigned: "{} → {orders-0: 4}"
      history.holders.orders-0.holder: a.1 → b.1
      history.holders.orders-0.epoch: 1 → 4
  - action: Rebalance # 10
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 0}"
      consumers.a.owned: "[orders-0] → []"
      consumers.a.positions: "{orders-0: 0} → {}"
      consumers.a.received: "[] → none"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: true → false
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 0}"
      history.incidents.foreignCommit: "absent → {consumer: a, partition: orders-0, other: b}"
      history.{evicted,displaced}: "[a] → []"
      history.acknowledgedOffsets: "{} → {orders-0: 0}"
