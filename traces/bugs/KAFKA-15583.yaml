# KAFKA-15583: The high watermark moves while the ISR is smaller than min.insync.replicas, so consumers read records that an eligible leader replica lacks.
# 1. With min.insync.replicas=2, the leader appends a record and removes the slow follower from the ISR. The follower stays eligible.
# 2. The high watermark moves, and a consumer reads the record.
# 3. The leader is fenced. The follower is eligible, and leads without the record.
# Fixed: The high watermark waits until the ISR is as large as min.insync.replicas again.
#
# Violated: KAFKA-15583: The high watermark moves while the ISR is smaller than min.insync.replicas, so consumers read records that an eligible leader replica lacks.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15583.yaml

format: quorate-trace/2
property: consumers-read-what-stays
says: "KAFKA-15583: The high watermark moves while the ISR is smaller than min.insync.replicas, so consumers read records that an eligible leader replica lacks."
model: kraft
baseline: defaults-2026
config:
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    acks: [ "1" ], highWatermarkBelowMinIsr: moves }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, records: 1, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 80, depth: 5, shortest: true }
where: { partition: orders-0, offset: 0, read: 1, leader: 2, now: null }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: ShrinkIsrOfSlowFollower # 2
    choice: { leader: 1, follower: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      checkpoints.1.orders-0: 0 → 1
      budgets.slowFollowers: 1 → 0
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 1] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      followers.{1,2}.position: 4 → 5
  - action: Consume # 3
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.positions.orders-0: 0 → 1
      clients.client1.lastEpochs: "{} → {orders-0: 1}"
      history.consumed.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.lastRead.client1/orders-0: "absent → {topicId: 1, offset: 0, value: 1}"
  - action: ExpireSession # 4
    choice: { broker: 1 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 1 → 2
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.{1/orders-0,2/orders-0}.leader: 1 → 2
      replicas.{1/orders-0,2/orders-0}.leaderEpoch: 1 → 2
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions.0.offset: 5 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 5 → 7
      controller.sessions: "[1, 2] → [2, 1]"
      followers.{1,2}.position: 5 → 7
