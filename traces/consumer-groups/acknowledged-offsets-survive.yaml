# Violated: The coordinator keeps an acknowledged offset until another commit replaces it. Wrong here: the coordinator acknowledges an offset before it is replicated
# The trace has 3 steps.
# See it happen: quorate replay traces/consumer-groups/acknowledged-offsets-survive.yaml

format: quorate-trace/2
property: acknowledged-offsets-survive
says: "The coordinator keeps an acknowledged offset until another commit replaces it. Wrong here: the coordinator acknowledges an offset before it is replicated"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { commitAnswer: atOnce }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: earliest, handler: quick, starts: first } }
  prompt: [ requests, answers, callbacks, polls, heartbeats ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 1 }
found: { by: random, seed: 1, path: "6:0:0", runs: 125, steps: 997, shrunkFrom: 5, shortest: true }
where: { partition: orders-0, offset: 0 }
steps:
  - action: AutoCommit # 1
    choice: { consumer: a }
    changes:
      offsetsLog.tail: "+ {groupId: app, offsets: {orders-0: 0}}"
      consumers.a.uncommitted: "[orders-0] → []"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 0}"
      groupCoordinators.0.waiting: "+ {end: 1, records: [{groupId: app, offsets: {orders-0: 0}}], deferred:…"
      history.acknowledgedOffsets: "{} → {orders-0: 0}"
  - action: MoveGroupCoordinator # 2
    choice: { lost: 1 }
    changes:
      offsetsLog.tail: "− {groupId: app, offsets: {orders-0: 0}}"
      connections.a.broker: 0 → none
      groupCoordinators.0: "{leaderEpoch: 0, groups: {app: {group: {type: classic, state: Stable,… → none"
      budgets.coordinatorChanges: 1 → 0
  - action: LoadGroups # 3
    choice: { broker: 0 }
    changes:
      groupCoordinators.0: "none → {leaderEpoch: 0, groups: {app: {group: {type: classic, state: Stable,…"
