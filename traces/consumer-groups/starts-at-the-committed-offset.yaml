# Violated: A new owner starts at the committed offset. It applies auto.offset.reset only if the coordinator reports none. Wrong here: a failed request for the committed offset resets the position
# The trace has 3 steps.
# See it happen: quorate replay traces/consumer-groups/starts-at-the-committed-offset.yaml

format: quorate-trace/2
property: starts-at-the-committed-offset
says: "A new owner starts at the committed offset. It applies auto.offset.reset only if the coordinator reports none. Wrong here: a failed request for the committed offset resets the position"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { failedOffsetFetch: resets }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
found: { by: random, seed: 1, path: "8:0:0", runs: 59, steps: 448, shrunkFrom: 4, shortest: true }
where: { consumer: a, partition: orders-0, position: 0 }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: " → a.1"
      consumers.a.epoch: -1 → 0
      consumers.a.sentTopics: "[] → [orders]"
      connections.a.broker: none → 0
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0: "absent → {holder: a.1, epoch: 2, type: consumer}"
  - action: ReceiveGroupAnswer # 2
    choice: { consumer: a }
    changes:
      consumers.a.phase: joining → stable
      consumers.a.epoch: 0 → 2
      consumers.a.owned: "[] → [orders-0]"
      consumers.a.applied: none → [orders-0]
      connections.a.calls: "[{request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: … → [{request: {kind: OffsetFetch, member: {memberId: a.1, epoch: 2}, par…"
  - action: DisconnectConsumer # 3
    choice: { consumer: a }
    changes:
      consumers.a.positions: "{} → {orders-0: 0}"
      consumers.a.uncommitted: "[] → [orders-0]"
      connections.a.number: 0 → 1
      connections.a.calls: "[{request: {kind: OffsetFetch, member: {memberId: a.1, epoch: 2}, par… → [{request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: …"
      budgets.disconnects: 1 → 0
      history.incidents.blindReset: "absent → {consumer: a, partition: orders-0, position: 0}"
      history.firstPositions: "{} → {orders-0: 0}"
