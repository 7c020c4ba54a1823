# forgotten-rebalance: An upgrade to KIP-848 drops a running rebalance, so the departed member's partitions stay unassigned.
# 1. A static member closes. Another member leaves, which triggers a rebalance.
# 2. The static member returns with KIP-848. No subscription has changed, so the old assignment stays the target.
# Fixed: No release has a fix. In the model, an upgrade always bumps the group epoch, as it did in 4.0.0.
#
# Violated: forgotten-rebalance: An upgrade to KIP-848 drops a running rebalance, so the departed member's partitions stay unassigned.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/forgotten-rebalance.yaml

format: quorate-trace/2
property: groups-settle
says: "forgotten-rebalance: An upgrade to KIP-848 drops a running rebalance, so the departed member's partitions stay unassigned."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    c: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 26, depth: 4, shortest: true }
where: { what: "Nobody owns orders-1, although a member subscribes to it" }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.watched: "[orders-0, orders-1] → []"
      budgets.consumerCloses: 2 → 1
  - action: CloseConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: running → closed
      consumers.b.topics: "[orders] → []"
      consumers.b.phase: stable → unjoined
      consumers.b.memberId: b.1 → ""
      consumers.b.epoch: 2 → -1
      consumers.b.owned: "[orders-1] → []"
      consumers.b.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o… → [{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o…"
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 3
    choice: { consumer: c }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 2 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: range → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o… → [{memberId: c.1, instanceId: s, epoch: 2, previousEpoch: 0, state: ST…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 2
      offsetsLog.committed.app.group.assignmentEpoch: absent → 2
      offsetsLog.committed.app.group.isTargetUndated: absent → true
      offsetsLog.committed.app.group.partitions: absent → [orders-0, orders-1]
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → stable
      consumers.c.memberId: '"" → c.1'
      consumers.c.epoch: -1 → 2
      consumers.c.owned: "[] → [orders-0]"
      consumers.c.applied: none → [orders-0]
      consumers.c.sentTopics: "[] → [orders]"
      connections.c.broker: none → 0
      connections.c.ids: 0 → 1
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → absent
      groupCoordinators.0.groups.app.group.generation: 2 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: range → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → c.1
      groupCoordinators.0.groups.app.group.members.0.protocols: "[{name: range, metadata: orders|||1}, {name: cooperative-sticky, meta… → none"
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0 → absent
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → absent
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: none → absent
      groupCoordinators.0.groups.app.group.members.0.epoch: absent → 2
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: absent → 0
      groupCoordinators.0.groups.app.group.members.0.state: absent → STABLE
      groupCoordinators.0.groups.app.group.members.0.topics: absent → [orders]
      groupCoordinators.0.groups.app.group.members.0.target: absent → [orders-0]
      groupCoordinators.0.groups.app.group.members.0.assigned: "absent → {orders-0: 2}"
      …: and 11 more
