# KAFKA-16234: After a log directory fails, the broker recreates its replicas, empty, in another directory.
# 1. A record is acknowledged. Then the disk of one replica fails.
# 2. Before the broker has reported that, the other broker is fenced, which changes the partition.
# 3. The broker treats the change as a new topic. It creates an empty log, and leads with it.
# Fixed: A partition remembers its topic id when its log goes offline.
#
# Violated: KAFKA-16234: After a log directory fails, the broker recreates its replicas, empty, in another directory.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-16234.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "KAFKA-16234: After a log directory fails, the broker recreates its replicas, empty, in another directory."
model: kraft
baseline: defaults-2026
config:
  kraft: { failedDirectory: createsAgain }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, diskFailures: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 38, depth: 4, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 1 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.{1/orders-0,2/orders-0}.log: "[] → [{epoch: 1, value: 1}]"
      replicas.{1/orders-0,2/orders-0}.highWatermark: 0 → 1
      replicas.1/orders-0.leadership.followers.2: 0 → 1
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      checkpoints.{1,2}.orders-0: 0 → 1
      fetchChannels.broker2>broker1.0.offset: 0 → 1
      fetchChannels.broker2>broker1.0.lastFetchedEpoch: none → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: FailDisk # 2
    choice: { broker: 1, partition: orders-0 }
    changes:
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      replicas.1/orders-0.isOffline: absent → true
      replicas.2/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      budgets.diskFailures: 1 → 0
      followers.1.hasFailedDisk: absent → true
  - action: ExpireSession # 3
    choice: { broker: 2 }
    changes:
      replicas.{1/orders-0,2/orders-0}.log: "[{epoch: 1, value: 1}] → []"
      replicas.{1/orders-0,2/orders-0}.highWatermark: 1 → 0
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 1 → 3
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll…"
      replicas.1/orders-0.isOffline: true → absent
      replicas.2/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.2/orders-0.fetcher.awaiting: false → true
      checkpoints.{1,2}.orders-0: 1 → 0
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions.0.offset: 4 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 3
      metadataLog.committed: 4 → 7
      followers.{1,2}.position: 4 → 7
