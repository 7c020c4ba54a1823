# Violated: A group never has two members with one instance id, which would keep a new coordinator from loading it. Wrong here: a static member joins without replacing its predecessor
# The trace has 2 steps.
# See it happen: quorate replay traces/consumer-groups/coordinators-load.yaml

format: quorate-trace/2
property: coordinators-load
says: "A group never has two members with one instance id, which would keep a new coordinator from loading it. Wrong here: a static member joins without replacing its predecessor"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { predecessor: kept }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCrashes: 0 }
found: { by: random, seed: 1, path: "1:0:0", runs: 16, steps: 34, shrunkFrom: 2, shortest: true }
where: { instanceId: s }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.1 → "
      consumers.a.epoch: 1 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.watched: "[orders-0] → []"
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: a }
    changes:
      consumers.a.status: closed → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.sentTopics: "[] → [orders]"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: , instanceId: s, protocolType: …"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: a.2, instanceId: s, protocols: [{name: range, metadata: or…"
      budgets.consumerStarts: 1 → 0
      history.formerIds: "{} → {a: 1}"
