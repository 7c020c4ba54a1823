# KAFKA-18138: A broker that dies shortly before the controller changes is never fenced, and stays the leader of its partitions.
# 1. Broker 1 leads a partition, and is gone permanently.
# 2. Before its session ends, another controller takes over. The new controller has no session for broker 1 that could end. So it never fences broker 1, and broker 2 never leads.
# Fixed: A new controller starts a session for every broker that is not fenced.
#
# Violated: KAFKA-18138: A broker that dies shortly before the controller changes is never fenced, and stays the leader of its partitions.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18138.yaml

format: quorate-trace/2
property: cluster-heals
says: "KAFKA-18138: A broker that dies shortly before the controller changes is never fenced, and stays the leader of its partitions."
model: kraft
baseline: defaults-2026
config:
  kraft: { failoverSessions: none }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1 }
found: { by: exhaustive, states: 12, depth: 3, shortest: true }
where: { what: a partition without a leader, partition: orders-0, leader: 1, isr: [ 2, 1 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 4 → none
  - action: ChangeController # 2
    choice: { keeps: 4 }
    changes:
      budgets.controllerFailovers: 1 → 0
      controller.epoch: 1 → 2
      controller.sessions: "[1, 2] → [2]"
