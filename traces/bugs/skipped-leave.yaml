# skipped-leave: A fenced KIP-848 consumer closes without leaving, so its partitions are unread until its session times out.
# 1. A member loses two heartbeat responses, each with a new epoch. Its next heartbeat gets FENCED_MEMBER_EPOCH, which does not remove it.
# 2. The consumer closes before it rejoins. It assumes that it is no longer a member, and sends no leave heartbeat.
# Fixed: No release has a fix. In the model, a fenced consumer also sends the leave heartbeat.
#
# Violated: skipped-leave: A fenced KIP-848 consumer closes without leaving, so its partitions are unread until its session times out.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/skipped-leave.yaml

format: quorate-trace/2
property: no-needless-wait
says: "skipped-leave: A fenced KIP-848 consumer closes without leaving, so its partitions are unread until its session times out."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 0, consumerCrashes: 0, partitionsAdded: 2, disconnects: 2 }
found: { by: exhaustive, states: 194, depth: 9, shortest: true }
where: { timer: session }
steps:
  - action: AddPartition # 1
    choice: { topic: orders }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.partitions: "[orders-0] → [orders-0, orders-1]"
      offsetsLog.committed.app.group.members.0.epoch: 2 → 3
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 2
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → [orders-0, orders-1]"
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 2} → {orders-0: 2, orders-1: 3}"
      ends: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.partitions: "[orders-0] → [orders-0, orders-1]"
      groupCoordinators.0.groups.app.group.members.0.epoch: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → 2
      groupCoordinators.0.groups.app.group.members.0.target: "[orders-0] → [orders-0, orders-1]"
      groupCoordinators.0.groups.app.group.members.0.assigned: "{orders-0: 2} → {orders-0: 2, orders-1: 3}"
      budgets.partitionsAdded: 2 → 1
      history.holders.orders-0.epoch: 2 → 3
      history.holders.orders-1: "absent → {holder: a.1, epoch: 3, type: consumer}"
  - action: AddPartition # 2
    choice: { topic: orders }
    changes:
      ends.orders-2: absent → 0
      budgets.partitionsAdded: 1 → 0
  - action: CloseConsumer # 3
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "+ {does: revoked, partitions: [orders-0]}  + {does: leave}"
      budgets.consumerCloses: 1 → 0
  - action: DisconnectConsumer # 4
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 3 → 4
      offsetsLog.committed.app.group.assignmentEpoch: 3 → 4
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      offsetsLog.committed.app.group.members.0.epoch: 3 → 4
      offsetsLog.committed.app.group.members.0.previousEpoch: 2 → 3
      offsetsLog.committed.app.group.members.0.target: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      offsetsLog.committed.app.group.members.0.assigned.orders-2: absent → 4
      connections.a.number: 0 → 1
      connections.a.calls.0.request.topics: none → [orders]
      connections.a.calls.0.request.owned: none → [orders-0]
      connections.a.calls.0.request.isFull: false → true
      connections.a.calls.0.response.generation: 3 → 4
      connections.a.calls.0.response.partitions: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.assignmentEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      groupCoordinators.0.groups.app.group.members.0.epoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.target: "[orders-0, orders-1] → [orders-0, orders-1, orders-2]"
      groupCoordinators.0.groups.app.group.members.0.assigned.orders-2: absent → 4
      budgets.disconnects: 2 → 1
      history.missedEpoch: "[] → [a]"
      history.holders.orders-0.epoch: 3 → 4
      history.holders.orders-1.epoch: 3 → 4
      history.holders.orders-2: "absent → {holder: a.1, epoch: 4, type: consumer}"
  - action: DisconnectConsumer # 5
    choice: { consumer: a }
    changes:
      connections.a.number: 1 → 2
      connections.a.calls.0.response.error: NONE → FENCED_MEMBER_EPOCH
      connections.a.calls.0.response.memberId: a.1 → absent
      connections.a.calls.0.response.generation: 4 → absent
      connections.a.calls.0.response.partitions: "[orders-0, orders-1, orders-2] → absent"
      budgets.disconnects: 1 → 0
      history.displaced: "[] → [a]"
  - action: ReceiveGroupAnswer # 6
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → unjoined
      consumers.a.epoch: 2 → -1
      consumers.a.applied: "[orders-0] → none"
      connections.a.calls: "− {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
  - action: EndCallback # 7
    choice: { consumer: a }
    changes:
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.memberId: a.1 → ""
      consumers.a.owned: "[orders-0] → []"
      consumers.a.tasks: "− {does: revoked, partitions: [orders-0]}  − {does: leave}"
      consumers.a.sentTopics: "[orders] → []"
  - action: ExpireMember # 8
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 4 → 5
      offsetsLog.committed.app.group.assignmentEpoch: 4 → 5
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1, orders-2] → []"
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 4, previousEpoch: 3, state: …"
      offsetsLog.committed.app.group.isTargetUndated: absent → true
      groupCoordinators.0.groups.app.group.groupEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.assignmentEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1, orders-2] → []"
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 4, previousEpoch: 3, state: …"
      groupCoordinators.0.groups.app.group.isTargetUndated: absent → true
      history.incidents: "{} → {timeout: {timer: session}}"
