# downgrade-fencing: A downgrade to the classic protocol makes a healthy member lose its partitions without a commit.
# 1. The last KIP-848 member leaves before a classic member has reached the group epoch.
# 2. That epoch becomes the generation, so the classic member gets ILLEGAL_GENERATION.
# Fixed: No release has a fix. In the model, members keep their own epochs until the rebalance ends.
#
# Violated: downgrade-fencing: A downgrade to the classic protocol makes a healthy member lose its partitions without a commit.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/downgrade-fencing.yaml

format: quorate-trace/2
property: members-are-kept
says: "downgrade-fencing: A downgrade to the classic protocol makes a healthy member lose its partitions without a commit."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { records: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 16, depth: 5, shortest: true }
where: { consumer: a, what: "loses orders-0, orders-1" }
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
      budgets.consumerStarts: 1 → 0
  - action: SendGroupHeartbeat # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 1 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: range → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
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
      groupCoordinators.0.groups.app.group.protocolName: range → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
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
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 2 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 2 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 2
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → a.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.b.status: running → closed
      consumers.b.topics: "[orders] → []"
      consumers.b.phase: stable → unjoined
      consumers.b.memberId: b.1 → ""
      consumers.b.epoch: 2 → -1
      consumers.b.applied: "[] → none"
      consumers.b.sentTopics: "[orders] → []"
      consumers.b.owes: partitions → nothing
      groupCoordinators.0.groups.app.group.type: consumer → classic
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1] → absent"
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.groups.app.group.state: absent → PreparingRebalance
      groupCoordinators.0.groups.app.group.generation: absent → 2
      groupCoordinators.0.groups.app.group.protocolType: absent → consumer
      groupCoordinators.0.groups.app.group.protocolName: absent → range
      groupCoordinators.0.groups.app.group.leader: absent → a.1
      groupCoordinators.0.groups.app.group.pendingMembers: absent → []
      groupCoordinators.0.groups.app.group.pendingSync: absent → []
      budgets.consumerCloses: 1 → 0
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-0.type: consumer → classic
      history.holders.orders-1: "{holder: a.1, epoch: 1, type: consumer} → absent"
  - action: SendGroupHeartbeat # 4
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      consumers.a.epoch: 1 → 3
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      history.incidents.dropped: 'absent → {consumer: a, what: "loses orders-0, orders-1"}'
      history.holders.orders-0.epoch: 2 → 3
      history.holders.orders-1: "absent → {holder: a.1, epoch: 3, type: classic}"
