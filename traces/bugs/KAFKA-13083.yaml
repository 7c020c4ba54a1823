# KAFKA-13083: The ISR of a new partition contains all its replicas, even those on fenced brokers.
# 1. Broker 1 crashes, and is fenced.
# 2. A topic with two replicas is created. There are not enough other brokers, so one replica is on broker 1. It is in the ISR without having replicated anything.
# Fixed: The ISR of a new partition contains only replicas whose broker may lead.
#
# Violated: KAFKA-13083: The ISR of a new partition contains all its replicas, even those on fenced brokers.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13083.yaml

format: quorate-trace/2
property: isr-members-are-live
says: "KAFKA-13083: The ISR of a new partition contains all its replicas, even those on fenced brokers."
model: kraft
baseline: defaults-2026
config:
  kraft: { newIsr: assigned }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: false } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 42, depth: 4, shortest: true }
where: { partition: orders-0, broker: 1, isr: [ 2, 1 ], before: [] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      metadata.1.brokers: "[1, 2] → []"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: CreateTopic # 3
    choice: { topic: orders, startIndex: 0 }
    changes:
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
      metadata.2.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 0}"
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [{epoch: 0, startOffset: 0…"
      checkpoints.2: "{} → {orders-0: 0}"
      counters.topicIds: 0 → 1
      budgets.topicsCreated: 1 → 0
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.topics.orders: "absent → {topicId: 1, minInsyncReplicas: 1}"
      metadataLog.versions.0.metadata.partitions.orders-0: "absent → {replicas: [2, 1], adding: [], removing: [], isr: [2, 1], elr: [], la…"
      metadataLog.committed: 5 → 6
      followers.2.position: 5 → 6
