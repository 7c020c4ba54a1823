# KAFKA-19546: A classic static member replaces the last KIP-848 member, and its new topic is never assigned.
# 1. A static KIP-848 member closes. Its classic successor subscribes to one more topic.
# 2. The group becomes classic and stable with the old assignment.
# Fixed: The downgrade rebalances if the subscription has changed.
#
# Violated: KAFKA-19546: A classic static member replaces the last KIP-848 member, and its new topic is never assigned.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19546.yaml

format: quorate-trace/2
property: groups-settle
says: "KAFKA-19546: A classic static member replaces the last KIP-848 member, and its new topic is never assigned."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 }, payments: { partitions: 1 } } }
  group: { rebalanceAtDowngrade: never }
  consumers: {
    a: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, topics: [ orders ], starts: first },
    b: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where: { what: "Nobody owns payments-0, although a member subscribes to it" }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → -2
      offsetsLog.committed.app.group.members.0.assigned.orders-0: 2 → 0
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.applied: "[orders-0] → none"
      consumers.a.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → -2
      groupCoordinators.0.groups.app.group.members.0.assigned.orders-0: 2 → 0
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 2 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 2 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0] → absent"
      offsetsLog.committed.app.group.members.0.memberId: a.1 → b.1
      offsetsLog.committed.app.group.members.0.epoch: -2 → absent
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → absent
      offsetsLog.committed.app.group.members.0.state: STABLE → absent
      offsetsLog.committed.app.group.members.0.topics: "[orders] → absent"
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → absent"
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 0} → absent"
      offsetsLog.committed.app.group.members.0.revoking: "{} → absent"
      offsetsLog.committed.app.group.members.0.protocols: "none → [{name: range, metadata: orders,payments|||-1}]"
      offsetsLog.committed.app.group.members.0.assignment: absent → orders-0
      offsetsLog.committed.app.group.members.0.awaitingJoin: absent → none
      offsetsLog.committed.app.group.members.0.awaitingSync: absent → none
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 2
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → b.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders, payments]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 2
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.sentTopics: "[] → [orders, payments]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.type: consumer → classic
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.partitions: "[orders-0] → absent"
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.epoch: -2 → absent
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → absent
      groupCoordinators.0.groups.app.group.members.0.state: STABLE → absent
      …: and 17 more
