# stranded-partition: After a downgrade to the classic protocol, nobody reads a partition, and the group looks stable.
# 1. A static KIP-848 member closes. A classic member joins, and waits for one of its partitions.
# 2. The static member returns as a classic one. The target becomes the assignment, without a rebalance.
# 3. The waiting member's heartbeats succeed, so it never requests its partition.
# Fixed: No release has a fix. In the model, a downgrade also rebalances if the target is up to date.
#
# Violated: stranded-partition: After a downgrade to the classic protocol, nobody reads a partition, and the group looks stable.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/stranded-partition.yaml

format: quorate-trace/2
property: groups-settle
says: "stranded-partition: After a downgrade to the classic protocol, nobody reads a partition, and the group looks stable."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    c: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 19, depth: 4, shortest: true }
where: { what: "Nobody owns orders-1, although a member subscribes to it" }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → -2
      offsetsLog.committed.app.group.members.0.assigned.orders-0: 2 → 0
      offsetsLog.committed.app.group.members.0.assigned.orders-1: 2 → 0
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.applied: "[orders-0, orders-1] → none"
      consumers.a.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → -2
      groupCoordinators.0.groups.app.group.members.0.assigned.orders-0: 2 → 0
      groupCoordinators.0.groups.app.group.members.0.assigned.orders-1: 2 → 0
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: s, epoch: -2, previousEpoch: 0, state: S… → [{memberId: a.1, instanceId: s, epoch: -2, previousEpoch: 0, state: S…"
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 3
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: s, epoch: -2, previousEpoch: 0, state: S… → [{memberId: a.1, instanceId: s, epoch: -2, previousEpoch: 0, state: S…"
      budgets.consumerStarts: 2 → 1
  - action: StartConsumer # 3
    choice: { consumer: c }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 3 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 3 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members.0.memberId: a.1 → c.1
      offsetsLog.committed.app.group.members.0.epoch: -2 → absent
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → absent
      offsetsLog.committed.app.group.members.0.state: STABLE → absent
      offsetsLog.committed.app.group.members.0.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → absent"
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 0, orders-1: 0} → absent"
      offsetsLog.committed.app.group.members.0.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.0.protocols: "none → [{name: range, metadata: orders|||-1}]"
      offsetsLog.committed.app.group.members.0.assignment: absent → orders-0
      offsetsLog.committed.app.group.members.0.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.0.awaitingSync: absent → none
      offsetsLog.committed.app.group.members.1.epoch: 3 → absent
      offsetsLog.committed.app.group.members.1.previousEpoch: 0 → absent
      offsetsLog.committed.app.group.members.1.state: UNRELEASED_PARTITIONS → absent
      offsetsLog.committed.app.group.members.1.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.1.target: "[orders-1] → absent"
      offsetsLog.committed.app.group.members.1.assigned: "{} → absent"
      offsetsLog.committed.app.group.members.1.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.1.protocols: "[{name: range, metadata: orders|||-1}, {name: cooperative-sticky, met… → [{name: range, metadata: orders|||-1}]"
      offsetsLog.committed.app.group.members.1.assignment: absent → orders-1
      offsetsLog.committed.app.group.members.1.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.1.awaitingSync: absent → none
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 3
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → c.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → stable
      consumers.c.memberId: '"" → c.1'
      consumers.c.epoch: -1 → 3
      consumers.c.owned: "[] → [orders-0]"
      …: and 42 more
