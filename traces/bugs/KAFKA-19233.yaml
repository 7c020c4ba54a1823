# KAFKA-19233: A KIP-848 member that rejoins is fenced repeatedly, until its session expires.
# 1. A member misses the responses to its first heartbeats, while the group bumps its epoch.
# 2. Each further attempt to join gets FENCED_MEMBER_EPOCH, and its partition waits for the end of the session.
# Fixed: A heartbeat with epoch 0 is always accepted.
#
# Violated: KAFKA-19233: A KIP-848 member that rejoins is fenced repeatedly, until its session expires.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19233.yaml

format: quorate-trace/2
property: no-needless-wait
says: "KAFKA-19233: A KIP-848 member that rejoins is fenced repeatedly, until its session expires."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { epochZero: fenced }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCloses: 0, consumerCrashes: 0, disconnects: 2 }
found: { by: exhaustive, states: 112, depth: 6, shortest: true }
where: { timer: session }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: '"" → a.1'
      consumers.a.epoch: -1 → 0
      consumers.a.sentTopics: "[] → [orders]"
      connections.a.broker: none → 0
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      budgets.consumerStarts: 2 → 1
      history.holders.orders-0: "absent → {holder: a.1, epoch: 2, type: consumer}"
      history.holders.orders-1: "absent → {holder: a.1, epoch: 2, type: consumer}"
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 0
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: b.1, instanceId: n…"
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      budgets.consumerStarts: 1 → 0
  - action: DisconnectConsumer # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → 3
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 2
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 2, orders-1: 2} → {orders-0: 2}"
      connections.a.number: 0 → 1
      connections.a.calls.0.response.generation: 2 → 3
      connections.a.calls.0.response.partitions: "[orders-0, orders-1] → [orders-0]"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → 2
      groupCoordinators.0.groups.app.group.members.0.assigned: "{orders-0: 2, orders-1: 2} → {orders-0: 2}"
      budgets.disconnects: 2 → 1
      history.holders.orders-0.epoch: 2 → 3
  - action: DisconnectConsumer # 4
    choice: { consumer: a }
    changes:
      connections.a.number: 1 → 2
      connections.a.calls.0.response.error: NONE → FENCED_MEMBER_EPOCH
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 3 → absent
      connections.a.calls.0.response.partitions: "[orders-0] → absent"
      budgets.disconnects: 1 → 0
  - action: ExpireMember # 5
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 3 → 4
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state: …"
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state: …"
      history.incidents: "{} → {timeout: {timer: session}}"
      history.{evicted,displaced}: "[] → [a]"
