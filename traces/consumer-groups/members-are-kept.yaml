# Violated: A consumer loses its partitions, or has a commit permanently rejected, only if a fault has affected its own membership. Wrong here: a commit needs the exact member epoch
# The trace has 8 steps.
# See it happen: quorate replay traces/consumer-groups/members-are-kept.yaml

format: quorate-trace/2
property: members-are-kept
says: "A consumer loses its partitions, or has a commit permanently rejected, only if a fault has affected its own membership. Wrong here: a commit needs the exact member epoch"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { commitEpoch: exact }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: later } }
  prompt: [ requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "1:0:0", runs: 20, steps: 161, shrunkFrom: 8, shortest: true }
where: { consumer: a, what: gets STALE_MEMBER_EPOCH for a commit }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: PollRecord # 2
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.uncommitted: "[] → [orders-0]"
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: StartConsumer # 3
    choice: { consumer: b }
    changes:
      offsetsLog.tail: "+ {groupId: app, group: {type: consumer, groupEpoch: 3, assignmentEpoch…  + {groupId: app, group: {type: consumer, groupEpoch: 3, assignmen…"
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 0
      consumers.b.sentTopics: "[] → [orders]"
      connections.a.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…"
      connections.b.broker: none → 0
      connections.b.calls: "+ {request: {kind: ConsumerGroupHeartbeat, memberId: b.1, instanceId: n…"
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 2, state:…"
      groupCoordinators.0.waiting: "+ {end: 1, records: [{groupId: app, group: {type: consumer, groupEpoch:…  + {end: 2, records: [{groupId: app, group: {type: consumer, group…"
      budgets.consumerStarts: 1 → 0
  - action: ProcessRecord # 4
    choice: { consumer: a }
    changes:
      consumers.a.tasks.0.does: process → awaitCommit
      consumers.a.tasks.0.partition: orders-0 → absent
      consumers.a.tasks.0.offset: 0 → absent
      connections.a.calls: "+ {request: {kind: OffsetCommit, memberId: a.1, instanceId: none, gener…"
      history.processed: "[] → [orders-0@0]"
  - action: ReplicateGroupRecord # 5
    choice: {}
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "+ {memberId: b.1, instanceId: none, epoch: 3, previousEpoch: 0, state: …"
      offsetsLog.tail: "− {groupId: app, group: {type: consumer, groupEpoch: 3, assignmentEpoch…"
      groupCoordinators.0.waiting.0.end: 1 → 0
      groupCoordinators.0.waiting.1.end: 2 → 1
  - action: AnswerAfterReplication # 6
    choice: { broker: 0 }
    changes:
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 3
      consumers.b.applied: none → []
      connections.b.calls.0.request.memberEpoch: 0 → 3
      connections.b.calls.0.request.topics: "[orders] → none"
      connections.b.calls.0.request.isFull: true → false
      groupCoordinators.0.waiting: "− {end: 0, records: [{groupId: app, group: {type: consumer, groupEpoch:…  + {end: 1, records: [], deferred: [{to: b.0, error: NONE, memberI…"
  - action: ReplicateGroupRecord # 7
    choice: {}
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 2 → 3
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 2
      offsetsLog.tail: "− {groupId: app, group: {type: consumer, groupEpoch: 3, assignmentEpoch…"
      groupCoordinators.0.waiting.0.end: 1 → 0
      groupCoordinators.0.waiting.1.end: 1 → 0
      history.holders.orders-0.epoch: 2 → 3
  - action: AnswerAfterReplication # 8
    choice: { broker: 0 }
    changes:
      consumers.a.epoch: 2 → 3
      consumers.a.tasks: "[{does: awaitCommit}] → []"
      connections.a.calls: "− {request: {kind: ConsumerGroupHeartbeat, memberId: a.1, instanceId: n…  − {request: {kind: OffsetCommit, memberId: a.1, instanceId: none,…"
      groupCoordinators.0.waiting: "− {end: 0, records: [{groupId: app, group: {type: consumer, groupEpoch:…"
      history.incidents.dropped: "absent → {consumer: a, what: gets STALE_MEMBER_EPOCH for a commit}"
      history.unsavedOffsets: "{} → {orders-0: 1}"
