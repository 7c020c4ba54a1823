# Violated: Once a group starts reading a partition, it skips no unprocessed record. Wrong here: a background thread commits what the handler has not finished
# The trace has 6 steps.
# See it happen: quorate replay traces/consumer-groups/groups-skip-nothing.yaml

format: quorate-trace/2
property: groups-skip-nothing
says: "Once a group starts reading a partition, it skips no unprocessed record. Wrong here: a background thread commits what the handler has not finished"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  consumers: {
    a: { client: librdkafka, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerCloses: 0 }
found: { by: random, seed: 1, path: "165:0:0", runs: 387, steps: 1998, shrunkFrom: 7, shortest: true }
where: { partition: orders-0, record: orders-0@0 }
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
  - action: AutoCommit # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.offsets: "{} → {orders-0: 1}"
      consumers.a.uncommitted: "[orders-0] → []"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 1}"
      history.acknowledgedOffsets: "{} → {orders-0: 1}"
  - action: CrashConsumer # 4
    choice: { consumer: a }
    changes:
      consumers.a.status: running → crashed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.1 → "
      consumers.a.epoch: 1 → -1
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.positions: "{orders-0: 1, orders-1: 0} → {}"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.watched: "[orders-0, orders-1] → []"
      connections.a.broker: 0 → none
      budgets.consumerCrashes: 1 → 0
  - action: StartConsumer # 5
    choice: { consumer: a }
    changes:
      consumers.a.status: crashed → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: " → a.2"
      consumers.a.sentTopics: "[] → [orders]"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.broker: none → 0
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      budgets.consumerStarts: 1 → 0
      history.formerIds: "{} → {a: 1}"
  - action: ExpireMember # 6
    choice: { consumer: a, timer: session, broker: 0 }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.leader: a.1 → a.2
      offsetsLog.committed.app.group.members.0.memberId: a.1 → a.2
      consumers.a.phase: joining → stable
      consumers.a.epoch: -1 → 2
      consumers.a.owned: "[] → [orders-0, orders-1]"
      consumers.a.positions: "{} → {orders-0: 1, orders-1: 0}"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      consumers.a.watched: "[] → [orders-0, orders-1]"
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.leader: a.1 → a.2
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.2, instanceId: none, protocols: [{name: range, metadata…"
      history.holders.orders-0.holder: a.1 → a.2
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-1.holder: a.1 → a.2
      history.holders.orders-1.epoch: 1 → 2
