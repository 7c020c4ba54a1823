# KAFKA-17116: A KIP-848 consumer that closes before its first heartbeat response cannot leave, and holds its partitions until its session expires.
# 1. A consumer joins, and closes before it learns its id.
# 2. Its leave request has no member id, so the member stays until its session ends.
# Fixed: The client generates its member id (KIP-1082). Earlier releases had KIP-848 only as a preview.
#
# Violated: KAFKA-17116: A KIP-848 consumer that closes before its first heartbeat response cannot leave, and holds its partitions until its session expires.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-17116.yaml

format: quorate-trace/2
property: no-needless-wait
says: "KAFKA-17116: A KIP-848 consumer that closes before its first heartbeat response cannot leave, and holds its partitions until its session expires."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { memberId: ofCoordinator }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 8, depth: 5, shortest: true }
where: { timer: session }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.epoch: -1 → 0
      consumers.a.sentTopics: "[] → [orders]"
      connections.a.broker: none → 0
      connections.a.calls: '+ {request: {kind: ConsumerGroupHeartbeat, memberId: "", instanceId: no…'
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: consumer, groupEpoch: 2, assignmentEpoch: 2, partition…"
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0: "absent → {holder: a.1, epoch: 2, type: consumer}"
  - action: CloseConsumer # 2
    choice: { consumer: a }
    changes:
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: joining → unjoined
      consumers.a.epoch: 0 → -1
      consumers.a.sentTopics: "[orders] → []"
      connections.a.calls: '+ {request: {kind: ConsumerGroupHeartbeat, memberId: "", instanceId: no…'
      connections.a.ids: 1 → 2
      budgets.consumerCloses: 1 → 0
  - action: ReceiveGroupAnswer # 3
    choice: { consumer: a }
    changes:
      connections.a.calls: '− {request: {kind: ConsumerGroupHeartbeat, memberId: "", instanceId: no…'
  - action: ExpireMember # 4
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.partitions: "[orders-0] → []"
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
      offsetsLog.committed.app.group.isTargetUndated: absent → true
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.partitions: "[orders-0] → []"
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
      groupCoordinators.0.groups.app.group.isTargetUndated: absent → true
      history.incidents: "{} → {timeout: {timer: session}}"
