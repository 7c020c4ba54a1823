# downgrade-overlap: A downgrade to the classic protocol reassigns a partition that a member still owns.
# 1. A static KIP-848 member waits for a partition that a classic member has not revoked yet.
# 2. It restarts as a classic member. The target becomes the assignment, so it gets the partition at once.
# Fixed: No release has a fix. In the model, a downgrade rebalances if another member still has to revoke.
#
# Violated: downgrade-overlap: A downgrade to the classic protocol reassigns a partition that a member still owns.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/downgrade-overlap.yaml

format: quorate-trace/2
property: members-do-not-overlap
says: "downgrade-overlap: A downgrade to the classic protocol reassigns a partition that a member still owns."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    c: { client: java, protocol: classic, assignors: [ cooperative-sticky ], instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { records: 0, consumerStarts: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 44, depth: 5, shortest: true }
where: { partition: orders-1, consumer: a, other: c }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 0
      consumers.b.owes: nothing → everything
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 2 → 1
  - action: SendGroupHeartbeat # 2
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
      offsetsLog.committed.app.group.partitions: absent → [orders-0, orders-1]
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 2
      consumers.b.applied: none → []
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.owes: everything → partitions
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
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0, orders-1]
      history.holders.orders-0.type: classic → consumer
      history.holders.orders-1.type: classic → consumer
  - action: CloseConsumer # 3
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.members.1.epoch: 2 → -2
      consumers.b.status: running → closed
      consumers.b.topics: "[orders] → []"
      consumers.b.phase: stable → unjoined
      consumers.b.memberId: b.1 → ""
      consumers.b.epoch: 2 → -1
      consumers.b.applied: "[] → none"
      consumers.b.sentTopics: "[orders] → []"
      consumers.b.owes: partitions → nothing
      groupCoordinators.0.groups.app.group.members.1.epoch: 2 → -2
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 4
    choice: { consumer: c }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 2 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 2 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members.0.epoch: 1 → absent
      offsetsLog.committed.app.group.members.0.previousEpoch: 1 → absent
      offsetsLog.committed.app.group.members.0.state: STABLE → absent
      offsetsLog.committed.app.group.members.0.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → absent"
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 1, orders-1: 1} → absent"
      offsetsLog.committed.app.group.members.0.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.0.assignment: absent → orders-0
      offsetsLog.committed.app.group.members.0.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.0.awaitingSync: absent → none
      offsetsLog.committed.app.group.members.1.memberId: b.1 → c.1
      offsetsLog.committed.app.group.members.1.epoch: -2 → absent
      offsetsLog.committed.app.group.members.1.previousEpoch: 0 → absent
      offsetsLog.committed.app.group.members.1.state: UNRELEASED_PARTITIONS → absent
      offsetsLog.committed.app.group.members.1.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.1.target: "[orders-1] → absent"
      offsetsLog.committed.app.group.members.1.assigned: "{} → absent"
      offsetsLog.committed.app.group.members.1.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.1.protocols: "none → [{name: cooperative-sticky, metadata: orders|||-1}]"
      offsetsLog.committed.app.group.members.1.assignment: absent → orders-1
      offsetsLog.committed.app.group.members.1.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.1.awaitingSync: absent → none
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 2
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → cooperative-sticky
      offsetsLog.committed.app.group.leader: absent → a.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → stable
      consumers.c.memberId: '"" → c.1'
      consumers.c.epoch: -1 → 2
      consumers.c.owned: "[] → [orders-1]"
      consumers.c.sentTopics: "[] → [orders]"
      …: and 41 more
