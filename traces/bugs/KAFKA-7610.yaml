# KAFKA-7610: Each retry of a new member's JoinGroup adds a phantom member, and the group waits for it.
# 1. A new member loses its connection while its join is held, and rejoins as another member.
# 2. The first one gets partitions, which wait until its session ends.
# Fixed: 2.1.1 ends such joins after five minutes. Since KIP-394 in 2.2.0, a new member gets its id first.
#
# Violated: KAFKA-7610: Each retry of a new member's JoinGroup adds a phantom member, and the group waits for it.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7610.yaml

format: quorate-trace/2
property: no-needless-wait
says: "KAFKA-7610: Each retry of a new member's JoinGroup adds a phantom member, and the group waits for it."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { newcomer: admitted }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
found: { by: exhaustive, states: 6, depth: 5, shortest: true }
where: { timer: session }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.broker: none → 0
      connections.b.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: none, protocolT…'
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: range, metadata:…"
      budgets.consumerStarts: 1 → 0
  - action: DisconnectConsumer # 2
    choice: { consumer: b }
    changes:
      connections.b.number: 0 → 1
      connections.b.ids: 1 → 2
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.2, instanceId: none, protocols: [{name: range, metadata:…"
      budgets.disconnects: 1 → 0
  - action: SendGroupHeartbeat # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.a.epoch: 1 → 2
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      consumers.b.phase: joining → stable
      consumers.b.memberId: '"" → b.2'
      consumers.b.epoch: -1 → 2
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      connections.b.calls: '− {request: {kind: JoinGroup, memberId: "", instanceId: none, protocolT…'
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.members.1.assignment: '"" → orders-1'
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.members.2.awaitingJoin: b.1 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [b.1]"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 1 → 2
  - action: ExpireMember # 4
    choice: { consumer: b, timer: session, broker: 0 }
    changes:
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.groups.app.group.pendingSync: "[b.1] → []"
      history.incidents: "{} → {timeout: {timer: session}}"
