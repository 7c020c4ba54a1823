# KAFKA-13173: If two brokers' sessions expire together, the controller moves leadership from one dead broker to the other.
# 1. Brokers 1 and 2 crash.
# 2. Both sessions end. The controller fences broker 1 as if broker 2 were alive, and makes broker 2 the leader.
# Fixed: The controller fences one broker at a time. It applies the effects before it fences the next one.
#
# Violated: KAFKA-13173: If two brokers' sessions expire together, the controller moves leadership from one dead broker to the other.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13173.yaml

format: quorate-trace/2
property: isr-members-are-live
says: "KAFKA-13173: If two brokers' sessions expire together, the controller moves leadership from one dead broker to the other."
model: kraft
baseline: defaults-2026
config:
  kraft: { expiredSessions: together }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, slowFollowers: 0, records: 0, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 18, depth: 4, shortest: true }
where: { partition: orders-0, leader: 2, leaderEpoch: 2 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2, 3] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2, 3], pending: none, startOffset: 0, f… → none"
      fetchChannels.{broker2>broker1,broker3>broker1}: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 2 → 1
      followers.1.position: 6 → none
  - action: CrashBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[1, 2, 3] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 6 → none
  - action: ExpireLostSession # 3
    choice: { broker: 1 }
    changes:
      metadata.3.brokers: "[1, 2, 3] → [3]"
      metadata.3.partitions.orders-0.leader: 1 → 2
      metadata.3.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.3/orders-0.leader: 1 → 2
      replicas.3/orders-0.leaderEpoch: 1 → 2
      replicas.3/orders-0.partitionEpoch: 1 → 3
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2, 3] → [1, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 3
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2, 3] → [3]"
      followers.3.position: 6 → 7
