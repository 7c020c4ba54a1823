# KAFKA-18635: A replica stays eligible as leader after its broker was killed, although it may have lost the end of its log.
# 1. Both replicas have a record that is acknowledged, and min.insync.replicas is 2.
# 2. Broker 1 crashes, and leaves the ISR. It stays eligible. It comes back without the record, which was not on its disk yet.
# 3. Broker 2 is fenced. Broker 1 is still eligible, and leads without the record.
# Fixed: When a broker registers, it says whether its last shutdown was clean. If not, its replicas are no longer eligible.
#
# Violated: KAFKA-18635: A replica stays eligible as leader after its broker was killed, although it may have lost the end of its log.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18635.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "KAFKA-18635: A replica stays eligible as leader after its broker was killed, although it may have lost the end of its log."
model: kraft
baseline: defaults-2026
config:
  kraft: { uncleanStop: unnoticed }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetchResponses, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 1, lostTails: 1, slowFollowers: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 2031, depth: 9, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 3 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 2
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker2>broker1.0.offset: 0 → 1
      fetchChannels.broker2>broker1.0.lastFetchedEpoch: none → 1
  - action: HandleFetch # 3
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.leadership.followers.2: 0 → 1
      replicas.1/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.1.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
  - action: CrashBroker # 4
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      history.failedBrokers: absent → [1]
      followers.1.position: 4 → none
  - action: ExpireLostSession # 5
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "+ {epoch: 2, startOffset: 1}"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 1, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: RestartBrokerWithoutTail # 6
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
      replicas.1/orders-0.log: "[{epoch: 1, value: 1}] → []"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      budgets.lostTails: 1 → 0
      history.lostEpochs: "{} → {1/1/orders-0: 1}"
      history.lossy: "[] → [1]"
      history.affected: "absent → {1/orders-0/0/1: {topicId: 1, partition: orders-0, offset: 0, causes:…"
      history.lostCopies: "absent → {1/orders-0/0/1: [1]}"
  - action: RegisterBroker # 7
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 6
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 2}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 2}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.leader: none → 2
      replicas.1/orders-0.leaderEpoch: -1 → 2
      replicas.1/orders-0.partitionEpoch: -1 → 2
      replicas.1/orders-0.replicas: "[] → [2, 1]"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      checkpoints.1.orders-0: 1 → 0
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      history.lossy: "[1] → []"
      metadataLog.versions.0.offset: 5 → 7
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.committed: 5 → 7
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 7
      followers.2.position: 5 → 7
  - action: ExpireSession # 8
    choice: { broker: 2 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 2 → 1
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.{1/orders-0,2/orders-0}.leader: 2 → 1
      replicas.{1/orders-0,2/orders-0}.leaderEpoch: 2 → 3
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 1, followe… → none"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 3, lastFet…"
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 7 → 9
      controller.sessions: "[2, 1] → [1, 2]"
      followers.{1,2}.position: 7 → 9
