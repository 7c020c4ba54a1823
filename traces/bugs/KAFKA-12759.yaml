# KAFKA-12759: If a static member rejoins with a new topic, that topic's partitions stay unassigned.
# 1. A static member restarts, and subscribes to one more topic.
# 2. The group stays stable with its old assignment.
# Fixed: No release has a fix. In the model, a changed subscription triggers a rebalance.
#
# Violated: KAFKA-12759: If a static member rejoins with a new topic, that topic's partitions stay unassigned.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-12759.yaml

format: quorate-trace/2
property: groups-settle
says: "KAFKA-12759: If a static member rejoins with a new topic, that topic's partitions stay unassigned."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 }, payments: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, topics: [ orders ], starts: first },
    b: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where: { what: "Nobody owns payments-0, although a member subscribes to it" }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 1 → -1
      consumers.a.owned: "[orders-0] → []"
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.watched: "[orders-0] → []"
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.leader: a.1 → b.1
      offsetsLog.committed.app.group.members.0.memberId: a.1 → b.1
      offsetsLog.committed.app.group.members.0.protocols.0.metadata: orders|||-1 → orders,payments|||-1
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders, payments]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 1
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.sentTopics: "[] → [orders, payments]"
      consumers.b.watched: "[] → [orders-0, payments-0]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||-1 → orders,payments|||-1
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||-1 → orders,payments|||-1
      budgets.consumerStarts: 1 → 0
