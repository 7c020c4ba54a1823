# KAFKA-5154: A consumer that is disconnected during SyncGroup fetches partitions that it has revoked.
# 1. A consumer revokes its partitions and joins. Its connection breaks during SyncGroup.
# 2. It does not rejoin, and polls from its old positions.
# Fixed: A consumer tries to join until its SyncGroup succeeds.
#
# Violated: KAFKA-5154: A consumer that is disconnected during SyncGroup fetches partitions that it has revoked.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-5154.yaml

format: quorate-trace/2
property: polls-return-what-is-owned
says: "KAFKA-5154: A consumer that is disconnected during SyncGroup fetches partitions that it has revoked."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { rejoinEnds: atJoin }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
found: { by: exhaustive, states: 33, depth: 5, shortest: true }
where: { consumer: a, partition: orders-0 }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      consumers.a.phase: stable → syncing
      consumers.a.epoch: 1 → 2
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.{a,b}.isPrepared: false → true
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → syncing
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 2
      consumers.b.sentTopics: "[] → [orders]"
      connections.a.calls: "+ {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
      connections.b.broker: none → 0
      connections.b.calls: "+ {request: {kind: SyncGroup, memberId: b.1, instanceId: none, generati…"
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.state: Stable → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.waiting: "+ {groupId: app, end: 1, records: [{groupId: app, group: {type: classic…"
      budgets.consumerStarts: 1 → 0
  - action: DisconnectConsumer # 3
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.broker: 0 → none
      connections.a.calls: "− {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
      budgets.disconnects: 1 → 0
  - action: PollRecord # 4
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.uncommitted: "[] → [orders-0]"
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
      history.incidents.foreignRecord: "absent → {consumer: a, partition: orders-0}"
