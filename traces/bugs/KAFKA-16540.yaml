# KAFKA-16540: Replicas stay eligible as leaders when min.insync.replicas changes, although records can then be acknowledged without them.
# 1. With min.insync.replicas=2, broker 2 is fenced. It leaves the ISR and stays eligible.
# 2. The setting becomes 1, and broker 1 acknowledges a record on its own.
# 3. Broker 1 shuts down. Broker 2 is eligible, and leads without the record.
# Fixed: When the setting changes, no replica of the topic stays eligible.
#
# Violated: KAFKA-16540: Replicas stay eligible as leaders when min.insync.replicas changes, although records can then be acknowledged without them.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-16540.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "KAFKA-16540: Replicas stay eligible as leaders when min.insync.replicas changes, although records can then be acknowledged without them."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrOnMinIsrChange: kept, lastLeaderOnMinIsrChange: cleared,
    knownChange: keepsPending, isrAnswers: afterMetadata, removalInSnapshot: overlooked, replicaDirectories: tracked,
    addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 211, depth: 5, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, leaderEpoch: 2 }
steps:
  - action: ExpireSession # 1
    choice: { broker: 2 }
    changes:
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 1] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 6
      followers.{1,2}.position: 4 → 6
  - action: AlterMinInsyncReplicas # 2
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      brokers.{1,2}.minInsyncReplicas.orders: 2 → 1
      budgets.configsAltered: 1 → 0
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.topics.orders.minInsyncReplicas: 2 → 1
      metadataLog.committed: 6 → 7
      followers.{1,2}.position: 6 → 7
  - action: Produce # 3
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: ShutDownBroker # 4
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 2 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 7 → 9
      controller.sessions: "[1, 2] → [2]"
      followers.1.position: 7 → none
      followers.1.stoppedCleanly: none → 1
      followers.2.position: 7 → 9
