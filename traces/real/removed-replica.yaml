# Violated: removed-replica: A replica that a reassignment has removed gets the partition back before a crash is noticed, and leads with an empty log.
# The trace has 6 steps.
# See it happen: quorate replay traces/real/removed-replica.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "removed-replica: A replica that a reassignment has removed gets the partition back before a crash is noticed, and leads with an empty log."
model: kraft
baseline: defaults-2026
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, controlledShutdowns: 1, slowFollowers: 0, records: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2,
    controllerFailovers: 0 }
found: { by: hand }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 3 }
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
  - action: ShutDownBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.{1,3}.brokers: "[1, 2, 3] → [1, 3]"
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 6 → 8
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 6 → 8
      controller.sessions: "[1, 2, 3] → [1, 3]"
      followers.{1,3}.position: 6 → 8
      followers.2.position: 6 → none
      followers.2.stoppedCleanly: none → 2
  - action: ReassignReplica # 3
    choice: { partition: orders-0, from: 1, to: 3 }
    changes:
      metadata.{1,3}.partitions.orders-0.leader: 1 → 3
      metadata.{1,3}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "{topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc… → none"
      replicas.3/orders-0: "none → {topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc…"
      checkpoints.3: "{} → {orders-0: 1}"
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[3, 2]], added: [3]}"
      metadataLog.versions.0.offset: 8 → 10
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2] → [3, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [3]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 4
      metadataLog.committed: 8 → 10
      followers.{1,3}.position: 8 → 10
  - action: CrashBroker # 4
    choice: { broker: 3 }
    changes:
      brokers.3.status: up → crashed
      brokers.3.brokerEpoch: 3 → none
      brokers.3.checkpoints: true → false
      brokers.3.minInsyncReplicas: "{orders: 2} → {}"
      metadata.3.brokers: "[1, 3] → []"
      metadata.3.partitions.orders-0: "{topicId: 1, leader: 3, leaderEpoch: 2} → absent"
      replicas.3/orders-0.inUse: true → false
      replicas.3/orders-0.highWatermark: 1 → 0
      replicas.3/orders-0.leader: 3 → none
      replicas.3/orders-0.leaderEpoch: 2 → -1
      replicas.3/orders-0.partitionEpoch: 4 → -1
      replicas.3/orders-0.replicas: "[3, 2] → []"
      replicas.3/orders-0.leadership: "{controllerEpoch: 0, isr: [3], pending: none, startOffset: 1, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.3.position: 10 → none
  - action: ReassignReplica # 5
    choice: { partition: orders-0, from: 3, to: 1 }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1.orders-0: 1 → 0
      fetchChannels.broker1>broker3: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[3, 2]] → [[1, 2]]"
      history.reassigned.orders-0.added: "[3] → [3, 1]"
      metadataLog.versions.0.offset: 10 → 11
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[3, 2] → [1, 2, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [3]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 10 → 11
      followers.1.position: 10 → 11
  - action: ExpireLostSession # 6
    choice: { broker: 3 }
    changes:
      metadata.1.brokers: "[1, 3] → [1]"
      metadata.1.partitions.orders-0.leader: 3 → 1
      metadata.1.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.1/orders-0.leader: 3 → 1
      replicas.1/orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.partitionEpoch: 5 → 6
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 11 → 12
      metadataLog.versions.0.metadata.brokers.3.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[3] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1, 2] → [2, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 3 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 5 → 6
      metadataLog.committed: 11 → 12
      controller.sessions: "[1, 3] → [1]"
      followers.1.position: 11 → 12
