# KAFKA-8487: A commit during a rebalance resets the consumer's member id, and the group waits for the old id.
# 1. A consumer that kept its partitions commits while the leader assigns, and is rejected.
# 2. It forgets its member id. The old member stays until its session ends.
# Fixed: After REBALANCE_IN_PROGRESS the consumer only rejoins.
#
# Violated: KAFKA-8487: A commit during a rebalance resets the consumer's member id, and the group waits for the old id.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/KAFKA-8487.yaml

format: quorate-trace/2
property: no-needless-wait
says: "KAFKA-8487: A commit during a rebalance resets the consumer's member id, and the group waits for the old id."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { refusedCommit: resets }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first } }
  prompt: [ requests, answers, callbacks, heartbeats ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, partitionsAdded: 1, disconnects: 1 }
found: { by: exhaustive, states: 437, depth: 13, shortest: true }
where: { timer: session }
steps:
  - action: AddPartition # 1
    choice: { topic: orders }
    changes:
      ends: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      budgets.partitionsAdded: 1 → 0
  - action: AppendRecord # 2
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: Rebalance # 3
    choice: { consumer: a }
    changes:
      offsetsLog.tail: "+ {groupId: app, offsets: {orders-0: 0}}"
      consumers.a.tasks: "+ {does: awaitCommit}  + {does: prepareJoin}  + {does: join}"
      consumers.a.rejoinNeeded: false → true
      connections.a.calls: "+ {request: {kind: OffsetCommit, memberId: a.1, instanceId: none, gener…"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 0}"
      groupCoordinators.0.waiting: "+ {groupId: app, end: 1, records: [{groupId: app, offsets: {orders-0: 0…"
  - action: ReplicateGroupRecord # 4
    choice: {}
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 0}"
      offsetsLog.tail: "− {groupId: app, offsets: {orders-0: 0}}"
      groupCoordinators.0.waiting.0.end: 1 → 0
  - action: AnswerAfterReplication # 5
    choice: { broker: 0 }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      consumers.a.phase: stable → syncing
      consumers.a.epoch: 1 → 2
      consumers.a.uncommitted: "[orders-0] → []"
      consumers.a.tasks: "− {does: awaitCommit}  − {does: prepareJoin}  − {does: join}"
      consumers.a.isPrepared: false → true
      consumers.a.watched: "[orders-0] → [orders-0, orders-1]"
      connections.a.calls.0.request.kind: OffsetCommit → SyncGroup
      connections.a.calls.0.request.generation: 1 → 2
      connections.a.calls.0.request.offsets: "{orders-0: 0} → absent"
      connections.a.calls.0.request.assignments: "absent → [{memberId: a.1, assignment: orders-0,orders-1}]"
      groupCoordinators.0.groups.app.group.state: Stable → CompletingRebalance
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0|orders-0|1
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: none → a.0
      groupCoordinators.0.waiting.0.end: 0 → 1
      groupCoordinators.0.waiting.0.records.0.offsets: "{orders-0: 0} → absent"
      groupCoordinators.0.waiting.0.records.0.group: "absent → {type: classic, state: Stable, generation: 2, protocolType: consumer,…"
      groupCoordinators.0.waiting.0.deferred.0.to: a.0 → absent
      groupCoordinators.0.waiting.0.deferred.0.error: NONE → absent
      groupCoordinators.0.waiting.0.deferred.0.kind: absent → AssignmentStored
      groupCoordinators.0.waiting.0.deferred.0.generation: absent → 2
      groupCoordinators.0.waiting.0.deferred.0.assignments: "absent → [{memberId: a.1, assignment: orders-0,orders-1}]"
      history.acknowledgedOffsets: "{} → {orders-0: 0}"
  - action: ReplicateGroupRecord # 6
    choice: {}
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders|orders-0|orders-0|1
      offsetsLog.committed.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      offsetsLog.tail: "− {groupId: app, group: {type: classic, state: Stable, generation: 2, p…"
      groupCoordinators.0.waiting.0.end: 1 → 0
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1: "absent → {holder: a.1, epoch: 2, type: classic}"
  - action: PollRecord # 7
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.uncommitted: "[] → [orders-0]"
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: DisconnectConsumer # 8
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.broker: 0 → none
      connections.a.calls: "− {request: {kind: SyncGroup, memberId: a.1, instanceId: none, generati…"
      budgets.disconnects: 1 → 0
  - action: ProcessRecord # 9
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      history.processed: "[] → [orders-0@0]"
  - action: AutoCommit # 10
    choice: { consumer: a }
    changes:
      consumers.a.phase: syncing → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.isPrepared: true → false
      connections.a.broker: none → 0
      history.unsavedOffsets: "{} → {orders-0: 1}"
  - action: AnswerAfterReplication # 11
    choice: { broker: 0 }
    changes:
      groupCoordinators.0.groups.app.group.state: CompletingRebalance → Stable
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      groupCoordinators.0.groups.app.group.members.0.awaitingSync: a.0 → none
      groupCoordinators.0.waiting: "− {groupId: app, end: 0, records: [{groupId: app, group: {type: classic…"
  - action: ExpireMember # 12
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: classic, state: Empty, generation: 3, pr…"
      groupCoordinators.0.groups.app.group.state: Stable → Empty
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.protocolName: cooperative-sticky → none
      groupCoordinators.0.groups.app.group.leader: a.1 → none
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, protocols: [{name: cooperative-stic…"
      groupCoordinators.0.waiting: "+ {groupId: app, end: 1, records: [{groupId: app, group: {type: classic…"
      history.incidents: "{} → {timeout: {timer: session}}"
