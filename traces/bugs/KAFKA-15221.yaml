# KAFKA-15221: The controller adds a follower that lost its records to the ISR, because the leader pairs an old fetch offset with a new broker epoch.
# 1. Broker 1 comes back and replicates a record that was acknowledged without it. The leader decides to add it to the ISR.
# 2. Broker 1 crashes, loses its disk, registers again, and fetches from the start of the log.
# 3. The request for the larger ISR names the broker epoch of that fetch. The controller adds broker 1 without the record.
# Fixed: The leader takes the position and the broker epoch of a follower from the same fetch.
#
# Violated: KAFKA-15221: The controller adds a follower that lost its records to the ISR, because the leader pairs an old fetch offset with a new broker epoch.
# The trace has 11 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15221.yaml

format: quorate-trace/2
property: in-sync-replicas-hold-acknowledged-records
says: "KAFKA-15221: The controller adds a follower that lost its records to the ISR, because the leader pairs an old fetch offset with a new broker epoch."
model: kraft
baseline: defaults-2026
config:
  kraft: { followerReadings: twice, knownChange: keepsPending, isrAnswers: afterMetadata }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: returning
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, metadata, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, lostDisks: 1, slowFollowers: 0, records: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 1868, depth: 12, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, isr: [ 2, 1 ] }
steps:
  - action: RegisterBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 4
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 1}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions.0.offset: 3 → 5
      metadataLog.versions.0.metadata.brokers.1: "absent → {epoch: 4, isFenced: false, isStopping: false}"
      metadataLog.committed: 3 → 5
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 5
      followers.2.position: 3 → 5
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 3
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.leadership.followers.1: none → 0
      replicas.2/orders-0.leadership.followerEpochs: "absent → {1: 4}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleFetchResponse # 4
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleFetch # 5
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      replicas.2/orders-0.leadership.followers.1: 0 → 1
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 1,…"
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: CrashBroker # 6
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 4 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 2 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 2 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 1,…"
      budgets.brokerCrashes: 1 → 0
      history.failedBrokers: absent → [1]
      followers.1.position: 5 → none
  - action: ExpireLostSession # 7
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.committed: 5 → 6
      controller.sessions: "[2, 1] → [2]"
      followers.2.position: 5 → 6
  - action: RestartBrokerWithoutDisk # 8
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
      replicas.1/orders-0: "{topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc… → none"
      checkpoints.1: "{orders-0: 1} → {}"
      budgets.lostDisks: 1 → 0
      history.lostEpochs: "{} → {1/1/orders-0: 1}"
      history.lossy: "[] → [1]"
      history.affected: "absent → {1/orders-0/0/1: {topicId: 1, partition: orders-0, offset: 0, causes:…"
      history.lostCopies: "absent → {1/orders-0/0/1: [1]}"
  - action: RegisterBroker # 9
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 7
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 1}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      history.lossy: "[1] → []"
      metadataLog.versions.0.offset: 6 → 8
      metadataLog.versions.0.metadata.brokers.1.epoch: 4 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.committed: 6 → 8
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 8
      followers.2.position: 6 → 8
  - action: HandleFetch # 10
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.leadership.followers.1: 1 → 0
      replicas.2/orders-0.leadership.followerEpochs.1: 4 → 7
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleAlterPartition # 11
    choice: { broker: 2 }
    changes:
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 2 → 3
      replicas.2/orders-0.leadership.isr: "[2] → [2, 1]"
      replicas.2/orders-0.leadership.pending: "{isr: [2, 1]} → none"
      metadataLog.versions.0.offset: 8 → 9
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 8 → 9
      followers.{1,2}.position: 8 → 9
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
