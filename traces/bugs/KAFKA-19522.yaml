# KAFKA-19522: The last known leader of a partition is elected as soon as it registers, while it is still fenced.
# 1. The only replica crashes, and its session ends. It stays eligible.
# 2. It returns and registers. Its last shutdown was not clean, so it is no longer eligible. No other replica is eligible, so the controller elects the last known leader. This broker is fenced, and cannot serve clients.
# Fixed: The last known leader is elected only if it may lead.
#
# Violated: KAFKA-19522: The last known leader of a partition is elected as soon as it registers, while it is still fenced.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19522.yaml

format: quorate-trace/2
property: isr-members-are-live
says: "KAFKA-19522: The last known leader of a partition is elected as soon as it registers, while it is still fenced."
model: kraft
baseline: defaults-2026
config:
  kraft: { lastKnownLeader: always }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 8, depth: 5, shortest: true }
where: { partition: orders-0, broker: 1, isr: [ 1 ], before: [] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 2 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1] → []"
  - action: RestartBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: RegisterBroker # 4
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 4, isFenced: true, isStop…"
      controller.sessions: "[] → [1]"
      followers.1.registering: none → 4
