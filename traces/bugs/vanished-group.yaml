# vanished-group: One refused JoinGroup makes an empty KIP-848 group and its committed offsets disappear, until somebody joins afresh.
# 1. A classic consumer gets its member id from a KIP-848 group. The last member of that group, which has committed an offset, leaves.
# 2. The consumer joins with its id. The coordinator drops the empty group to make room for a classic one, and then refuses the unknown id.
# 3. The log still has the group, but OffsetFetch finds no offsets. The gap is short if that consumer joins again, and lasts if it has stopped.
# Fixed: No release has a fix. In the model, a refused JoinGroup leaves the group as it is.
#
# Violated: vanished-group: One refused JoinGroup makes an empty KIP-848 group and its committed offsets disappear, until somebody joins afresh.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/vanished-group.yaml

format: quorate-trace/2
property: acknowledged-offsets-survive
says: "vanished-group: One refused JoinGroup makes an empty KIP-848 group and its committed offsets disappear, until somebody joins afresh."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, heartbeats ]
  budgets: { consumerCrashes: 0 }
found: { by: exhaustive, states: 72, depth: 8, shortest: true }
where: { partition: orders-0, offset: 1 }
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
  - action: ProcessRecord # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 1}"
      consumers.a.uncommitted: "[orders-0] → []"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 1}"
      history.processed: "[] → [orders-0@0]"
      history.acknowledgedOffsets: "{} → {orders-0: 1}"
  - action: StartConsumer # 4
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      budgets.consumerStarts: 1 → 0
  - action: Rebalance # 5
    choice: { consumer: b }
    changes:
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
  - action: CloseConsumer # 6
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.partitions: "[orders-0] → []"
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
      offsetsLog.committed.app.group.isTargetUndated: absent → true
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.positions: "{orders-0: 1} → {}"
      consumers.a.applied: "[orders-0] → none"
      consumers.a.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.partitions: "[orders-0] → []"
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
      groupCoordinators.0.groups.app.group.isTargetUndated: absent → true
      budgets.consumerCloses: 1 → 0
  - action: Rebalance # 7
    choice: { consumer: b }
    changes:
      consumers.b.phase: joining → unjoined
      consumers.b.memberId: b.1 → ""
      consumers.b.isPrepared: true → false
      groupCoordinators.0.groups.app.group: "{type: consumer, groupEpoch: 3, assignmentEpoch: 3, partitions: [], m… → none"
