# Violated: No record repeatedly makes its consumer exceed max.poll.interval.ms. Wrong here: every poll takes longer than max.poll.interval.ms
# The trace has 7 steps.
# See it happen: quorate replay traces/consumer-groups/evictions-end.yaml

format: quorate-trace/2
property: evictions-end
says: "No record repeatedly makes its consumer exceed max.poll.interval.ms. Wrong here: every poll takes longer than max.poll.interval.ms"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: slow, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 9, steps: 55, shrunkFrom: 7, shortest: true }
where: { consumer: a, record: orders-0@0 }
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
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: RunSlowHandler # 3
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.state: Stable → Empty
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.protocolName: range → none
      offsetsLog.committed.app.group.leader: a.1 → none
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, protocols: [{name: range, metadata:…"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.1 → "
      consumers.a.epoch: 1 → -1
      consumers.a.isOverdue: false → true
      consumers.a.rejoinNeeded: false → true
      groupCoordinators.0.groups.app.group.state: Stable → Empty
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.protocolName: range → none
      groupCoordinators.0.groups.app.group.leader: a.1 → none
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, protocols: [{name: range, metadata:…"
      history.{evicted,displaced}: "[] → [a]"
      history.overran: "[] → [orders-0@0]"
  - action: ProcessRecord # 4
    choice: { consumer: a }
    changes:
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: " → a.2"
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.positions: "{orders-0: 1, orders-1: 0} → {}"
      consumers.a.uncommitted: "[orders-0, orders-1] → []"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      consumers.a.isOverdue: true → false
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.state: Empty → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      history.evicted: "[a] → []"
      history.processed: "[] → [orders-0@0]"
      history.unsavedOffsets: "{} → {orders-0: 1}"
  - action: EndInitialDelay # 5
    choice: { timer: initialDelay, broker: 0 }
    changes:
      offsetsLog.committed.app.group.state: Empty → Stable
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.protocolName: none → range
      offsetsLog.committed.app.group.leader: none → a.2
      offsetsLog.committed.app.group.members: "+ {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      consumers.a.phase: joining → stable
      consumers.a.epoch: -1 → 3
      consumers.a.owned: "[] → [orders-0, orders-1]"
      consumers.a.positions: "{} → {orders-0: 0, orders-1: 0}"
      consumers.a.uncommitted: "[] → [orders-0, orders-1]"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.protocolName: none → range
      groupCoordinators.0.groups.app.group.leader: none → a.2
      groupCoordinators.0.groups.app.group.members.0.assignment: " → orders-0,orders-1"
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.0 → none
      history.displaced: "[a] → []"
      history.holders.orders-0.holder: a.1 → a.2
      history.holders.orders-0.epoch: 1 → 3
      history.holders.orders-1.holder: a.1 → a.2
      history.holders.orders-1.epoch: 1 → 3
  - action: PollRecord # 6
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: RunSlowHandler # 7
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.state: Stable → Empty
      offsetsLog.committed.app.group.generation: 3 → 4
      offsetsLog.committed.app.group.protocolName: range → none
      offsetsLog.committed.app.group.leader: a.2 → none
      offsetsLog.committed.app.group.members: "− {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.2 → "
      consumers.a.epoch: 3 → -1
      consumers.a.isOverdue: false → true
      consumers.a.rejoinNeeded: false → true
      groupCoordinators.0.groups.app.group.state: Stable → Empty
      groupCoordinators.0.groups.app.group.generation: 3 → 4
      groupCoordinators.0.groups.app.group.protocolName: range → none
      groupCoordinators.0.groups.app.group.leader: a.2 → none
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      history.incidents.secondOverrun: "absent → {consumer: a, record: orders-0@0}"
      history.{evicted,displaced}: "[] → [a]"
