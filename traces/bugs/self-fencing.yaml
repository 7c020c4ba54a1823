# self-fencing: A static KIP-848 member fails if the response to its first heartbeat is lost.
# 1. A static member joins, and its connection breaks before the response arrives.
# 2. Its retry gets UNRELEASED_INSTANCE_ID, because its first request holds the instance id.
# Fixed: No release has a fix. In the model, the holder of an instance id may rejoin. Kafka's pull request 23542 is about this bug.
#
# Violated: self-fencing: A static KIP-848 member fails if the response to its first heartbeat is lost.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/self-fencing.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "self-fencing: A static KIP-848 member fails if the response to its first heartbeat is lost."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
found: { by: exhaustive, states: 5, depth: 4, shortest: true }
where: { consumer: a, error: UNRELEASED_INSTANCE_ID }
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
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: s…"
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0: "absent → {holder: s, epoch: 2, type: consumer}"
  - action: DisconnectConsumer # 2
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.calls.0.response.error: NONE → UNRELEASED_INSTANCE_ID
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 2 → absent
      connections.a.calls.0.response.partitions: "[orders-0] → absent"
      budgets.disconnects: 1 → 0
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: a }
    changes:
      consumers.a.status: running → failed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: joining → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 0 → -1
      consumers.a.sentTopics: "[orders] → []"
      connections.a.broker: 0 → none
      connections.a.calls: "− {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: s…"
      history.incidents.fatal: "absent → {consumer: a, error: UNRELEASED_INSTANCE_ID}"
