# Violated: With the consumer protocol, no heartbeat leaves a member assigned to a topic that it has unsubscribed from. Wrong here: an unsubscribed topic stays assigned
# The trace has 3 steps.
# See it happen: quorate replay traces/consumer-groups/assigned-is-subscribed.yaml

format: quorate-trace/2
property: assigned-is-subscribed
says: "With the consumer protocol, no heartbeat leaves a member assigned to a topic that it has unsubscribed from. Wrong here: an unsubscribed topic stays assigned"
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 }, payments: { partitions: 1 } } }
  group: { unsubscribedTopics: stayAssigned }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, subscriptionChanges: 1 }
found: { by: random, seed: 1, path: "180:0:0", runs: 405, steps: 1975, shrunkFrom: 3, shortest: true }
where: { consumer: a, partition: orders-0 }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders, payments]"
      budgets.consumerStarts: 1 → 0
  - action: Rebalance # 2
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
      consumers.a.received: none → [orders-0]
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: " → b.1"
      consumers.b.epoch: -1 → 3
      consumers.b.received: none → []
      consumers.b.sentTopics: "[] → [orders, payments]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
  - action: ChangeSubscription # 3
    choice: { consumer: a, topic: orders }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 3 → 4
      offsetsLog.committed.app.group.assignmentEpoch: 3 → 4
      offsetsLog.committed.app.group.members.0.topics: "[orders, payments] → [payments]"
      offsetsLog.committed.app.group.members.0.target: "[orders-0] → [payments-0]"
      offsetsLog.committed.app.group.members.1.epoch: 3 → 4
      offsetsLog.committed.app.group.members.1.previousEpoch: 3 → 4
      offsetsLog.committed.app.group.members.1.target: "[payments-0] → [orders-0]"
      consumers.a.topics: "[orders, payments] → [payments]"
      consumers.a.sentTopics: "[orders, payments] → [payments]"
      consumers.b.epoch: 3 → 4
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.assignmentEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.topics: "[orders, payments] → [payments]"
      groupCoordinators.0.groups.app.group.members.0.target: "[orders-0] → [payments-0]"
      groupCoordinators.0.groups.app.group.members.1.epoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.1.previousEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.1.target: "[payments-0] → [orders-0]"
      budgets.subscriptionChanges: 1 → 0
      history.incidents.unsubscribed: "absent → {consumer: a, partition: orders-0}"
