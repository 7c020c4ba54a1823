# leftover-join-timer: After an upgrade to KIP-848 is rolled back, an old timer removes every dynamic member from the stable group.
# 1. A rebalance waits for a static member that has closed. That member returns with KIP-848, and the upgrade leaves the join timer running.
# 2. The member is rolled back within the rebalance timeout. The group becomes classic and stable, without a rebalance.
# 3. The timer expires. No member has a join waiting, so all dynamic members are removed, and lose their partitions without a commit.
# Fixed: No release has a fix. In the model, an upgrade cancels the join timer. Kafka keeps it in case the upgrade fails (pull request 15587), so a fix there must wait for the commit.
#
# Violated: leftover-join-timer: After an upgrade to KIP-848 is rolled back, an old timer removes every dynamic member from the stable group.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/leftover-join-timer.yaml

format: quorate-trace/2
property: members-are-kept
says: "leftover-join-timer: After an upgrade to KIP-848 is rolled back, an old timer removes every dynamic member from the stable group."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    c: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    d: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 3, consumerCloses: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 530, depth: 7, shortest: true }
where: { consumer: b, what: loses orders-1 }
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
  - action: StartConsumer # 2
    choice: { consumer: d }
    changes:
      consumers.b.phase: stable → joining
      consumers.b.owned: "[orders-1] → []"
      consumers.{b,d}.rejoinNeeded: false → true
      consumers.{b,d}.isPrepared: false → true
      consumers.d.status: new → running
      consumers.d.topics: "[] → [orders]"
      consumers.d.phase: unjoined → joining
      consumers.d.memberId: '"" → d.1'
      consumers.d.sentTopics: "[] → [orders]"
      connections.b.calls: "+ {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      connections.d.broker: none → 0
      connections.d.calls: "+ {request: {kind: JoinGroup, memberId: d.1, instanceId: none, protocol…"
      connections.d.ids: 0 → 1
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o… → [{memberId: a.1, instanceId: s, protocols: [{name: range, metadata: o…"
      budgets.consumerStarts: 3 → 2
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
      consumers.{b,d}.phase: joining → stable
      consumers.b.owned: "[] → [orders-1]"
      consumers.{b,d}.rejoinNeeded: true → false
      consumers.{b,d}.isPrepared: true → false
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → stable
      consumers.c.memberId: '"" → c.1'
      consumers.{c,d}.epoch: -1 → 2
      consumers.c.owned: "[] → [orders-0]"
      consumers.c.applied: none → [orders-0]
      consumers.c.sentTopics: "[] → [orders]"
      connections.b.calls: "− {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      connections.c.broker: none → 0
      connections.c.ids: 0 → 1
      connections.d.calls: "− {request: {kind: JoinGroup, memberId: d.1, instanceId: none, protocol…"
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
      …: and 37 more
  - action: CloseConsumer # 4
    choice: { consumer: c }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → -2
      offsetsLog.committed.app.group.members.0.assigned.orders-0: 2 → 0
      consumers.c.status: running → closed
      consumers.c.topics: "[orders] → []"
      consumers.c.phase: stable → unjoined
      consumers.c.memberId: c.1 → ""
      consumers.c.epoch: 2 → -1
      consumers.c.owned: "[orders-0] → []"
      consumers.c.applied: "[orders-0] → none"
      consumers.c.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → -2
      groupCoordinators.0.groups.app.group.members.0.assigned.orders-0: 2 → 0
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 5
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 2 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 2 → absent
      offsetsLog.committed.app.group.isTargetUndated: true → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members.0.memberId: c.1 → a.2
      offsetsLog.committed.app.group.members.0.epoch: -2 → absent
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → absent
      offsetsLog.committed.app.group.members.0.state: STABLE → absent
      offsetsLog.committed.app.group.members.0.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → absent"
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 0} → absent"
      offsetsLog.committed.app.group.members.0.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.0.protocols: "none → [{name: range, metadata: orders|||-1}]"
      offsetsLog.committed.app.group.members.0.assignment: absent → orders-0
      offsetsLog.committed.app.group.members.0.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.0.awaitingSync: absent → none
      offsetsLog.committed.app.group.members.1.epoch: 2 → absent
      offsetsLog.committed.app.group.members.1.previousEpoch: 2 → absent
      offsetsLog.committed.app.group.members.1.state: STABLE → absent
      offsetsLog.committed.app.group.members.1.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.1.target: "[orders-1] → absent"
      offsetsLog.committed.app.group.members.1.assigned: "{orders-1: 2} → absent"
      offsetsLog.committed.app.group.members.1.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.1.protocols: "[{name: range, metadata: orders|||2}, {name: cooperative-sticky, meta… → [{name: range, metadata: orders|||2}]"
      offsetsLog.committed.app.group.members.1.assignment: absent → orders-1
      offsetsLog.committed.app.group.members.1.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.1.awaitingSync: absent → none
      offsetsLog.committed.app.group.members.2.epoch: 2 → absent
      offsetsLog.committed.app.group.members.2.previousEpoch: 2 → absent
      offsetsLog.committed.app.group.members.2.state: STABLE → absent
      offsetsLog.committed.app.group.members.2.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.2.target: "[] → absent"
      offsetsLog.committed.app.group.members.2.assigned: "{} → absent"
      offsetsLog.committed.app.group.members.2.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.2.protocols: "[{name: range, metadata: orders|||-1}, {name: cooperative-sticky, met… → [{name: range, metadata: orders|||-1}]"
      offsetsLog.committed.app.group.members.2.assignment: absent → ""
      offsetsLog.committed.app.group.members.2.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.2.awaitingSync: absent → none
      offsetsLog.committed.app.group.state: absent → Stable
      …: and 62 more
  - action: ExpireOldJoinTimer # 6
    choice: { broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 4
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||3
      offsetsLog.committed.app.group.members.1.memberId: b.1 → b.2
      offsetsLog.committed.app.group.members.1.protocols.0.metadata: orders|||2 → orders|||3
      offsetsLog.committed.app.group.members.2.memberId: d.1 → d.2
      consumers.{a,b,d}.epoch: 2 → 4
      consumers.a.watched: "[] → [orders-0, orders-1]"
      consumers.b.memberId: b.1 → b.2
      consumers.d.memberId: d.1 → d.2
      connections.{b,d}.ids: 1 → 2
      groupCoordinators.0.groups.app.group.generation: 2 → 4
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||3
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||3
      groupCoordinators.0.groups.app.group.members.1.memberId: b.1 → b.2
      groupCoordinators.0.groups.app.group.members.1.protocols.0.metadata: orders|||2 → orders|||3
      groupCoordinators.0.groups.app.group.members.1.protocols.1.metadata: orders|||2 → orders|||3
      groupCoordinators.0.groups.app.group.members.2.memberId: d.1 → d.2
      groupCoordinators.0.groups.app.timers: "[{kind: Timeout, timer: oldJoin, memberIds: [], isLeftover: true}] → absent"
      history.incidents.timeout: "absent → {timer: join}"
      history.incidents.dropped: "absent → {consumer: b, what: loses orders-1}"
      history.holders.orders-0.epoch: 2 → 4
      history.holders.orders-1.holder: b.1 → b.2
      history.holders.orders-1.epoch: 2 → 4
