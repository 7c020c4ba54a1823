# KAFKA-13435: After its static leader has restarted, a group does not notice new partitions.
# 1. The static leader restarts, and does not learn that it is still the group leader.
# 2. A partition is added. Only a leader watches for that, so the partition stays unassigned.
# Fixed: The JoinGroup response says that the member is the leader and can skip the assignment (KIP-814).
#
# Violated: KAFKA-13435: After its static leader has restarted, a group does not notice new partitions.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13435.yaml

format: quorate-trace/2
property: groups-settle
says: "KAFKA-13435: After its static leader has restarted, a group does not notice new partitions."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { returningLeader: untold, partitionsWhileAway: noticed }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCrashes: 0, partitionsAdded: 1 }
found: { by: exhaustive, states: 13, depth: 4, shortest: true }
where: { what: "Nobody owns orders-1, although a member subscribes to it" }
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
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.leader: a.1 → a.2
      offsetsLog.committed.app.group.members.0.memberId: a.1 → a.2
      consumers.a.status: closed → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → stable
      consumers.a.memberId: '"" → a.2'
      consumers.a.epoch: -1 → 1
      consumers.a.owned: "[] → [orders-0]"
      consumers.a.sentTopics: "[] → [orders]"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.leader: a.1 → a.2
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → a.2
      budgets.consumerStarts: 1 → 0
      history.formerIds: "{} → {a: 1}"
  - action: AddPartition # 3
    choice: { topic: orders }
    changes:
      ends: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      budgets.partitionsAdded: 1 → 0
