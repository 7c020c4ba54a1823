# KAFKA-7909: All members have joined, but the group waits for the rebalance timeout.
# 1. A rebalance begins while a new member has an id and has not used it.
# 2. The new member joins last, and nothing completes the join phase.
# Fixed: The join phase ends when the last pending id is used or expires.
#
# Violated: KAFKA-7909: All members have joined, but the group waits for the rebalance timeout.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7909.yaml

format: quorate-trace/2
property: no-needless-wait
says: "KAFKA-7909: All members have joined, but the group waits for the rebalance timeout."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { lastPendingId: unnoticed }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, partitionsAdded: 1 }
found: { by: exhaustive, states: 24, depth: 7, shortest: true }
where: { timer: join }
steps:
  - action: AddPartition # 1
    choice: { topic: orders }
    changes:
      ends: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      budgets.partitionsAdded: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      budgets.consumerStarts: 1 → 0
  - action: Rebalance # 3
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
  - action: Rebalance # 4
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → joining
      consumers.a.owned: "[orders-0] → []"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders|||1
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: none → a.0
  - action: Rebalance # 5
    choice: { consumer: b }
    changes:
      connections.b.calls: "+ {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: range, metadata:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[b.1] → []"
  - action: TimeOutRebalance # 6
    choice: { timer: join, broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      consumers.{a,b}.phase: joining → stable
      consumers.a.epoch: 1 → 2
      consumers.a.received: none → [orders-0]
      consumers.{a,b}.rejoinNeeded: true → false
      consumers.a.watched: "[orders-0] → [orders-0, orders-1]"
      consumers.b.epoch: -1 → 2
      consumers.b.received: none → [orders-1]
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…"
      connections.b.calls: "− {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.0 → none
      groupCoordinators.0.groups.app.group.members.1.assignment: '"" → orders-1'
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      history.incidents: "{} → {timeout: {timer: join}}"
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1: "absent → {holder: b.1, epoch: 2, type: classic}"
