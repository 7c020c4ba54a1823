# cleared-elr: A broker that reports a new disk clears the eligible replicas of its partitions, and can then lead them with empty logs.
# 1. A record is acknowledged. Both brokers stop, and both stay eligible.
# 2. The last leader returns with an empty disk, and reports it. The controller forgets that the other one is eligible. The next election can only pick the empty broker, and the record is lost.
# Fixed: Every change of a partition keeps its eligible replicas. The fix has no ticket.
#
# Violated: cleared-elr: A broker that reports a new disk clears the eligible replicas of its partitions, and can then lead them with empty logs.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/cleared-elr.yaml

format: quorate-trace/2
property: eligible-replicas-stay
says: "cleared-elr: A broker that reports a new disk clears the eligible replicas of its partitions, and can then lead them with empty logs."
model: kraft
baseline: defaults-2026
config:
  kraft: { elrOnNewDisk: cleared, elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 2, lostDisks: 1, slowFollowers: 0,
    records: 1, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 179, depth: 7, shortest: true }
where: { partition: orders-0, broker: 2 }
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
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      replicas.2/orders-0.epochs: "+ {epoch: 2, startOffset: 1}"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 1, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      budgets.controlledShutdowns: 2 → 1
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 6
      controller.sessions: "[1, 2] → [2]"
      followers.1.position: 4 → none
      followers.1.stoppedCleanly: none → 1
      followers.2.position: 4 → 6
  - action: ShutDownBroker # 3
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.2.brokers: "[2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      replicas.2/orders-0.epochs: "− {epoch: 2, startOffset: 1}"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 2 → -1
      replicas.2/orders-0.partitionEpoch: 2 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 1, followe… → none"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 6 → 8
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 6 → 8
      controller.sessions: "[2] → []"
      followers.2.position: 6 → none
      followers.2.stoppedCleanly: none → 2
  - action: RestartBrokerWithoutDisk # 4
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
      replicas.2/orders-0: "{topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc… → none"
      checkpoints.2: "{orders-0: 1} → {}"
      budgets.lostDisks: 1 → 0
      history.lostEpochs: "{} → {2/1/orders-0: 1}"
      history.lossy: "[] → [2]"
      history.affected: "absent → {1/orders-0/0/1: {topicId: 1, partition: orders-0, offset: 0, causes:…"
      history.lostCopies: "absent → {1/orders-0/0/1: [2]}"
      history.failedBrokers: absent → [2]
      followers.2.stoppedCleanly: 2 → none
      followers.2.disk: absent → 1
      followers.2.hasNewDisk: absent → true
  - action: RegisterBroker # 5
    choice: { broker: 2 }
    changes:
      brokers.2.brokerEpoch: none → 9
      brokers.2.checkpoints: false → true
      brokers.2.minInsyncReplicas: "{} → {orders: 2}"
      brokers.2.isStarting: true → absent
      metadata.2.brokers: "[] → [2]"
      metadata.2.partitions.orders-0: "absent → {topicId: 1, leader: none, leaderEpoch: 3}"
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      history.lossy: "[2] → []"
      metadataLog.versions.0.offset: 8 → 11
      metadataLog.versions.0.metadata.brokers.2.epoch: 2 → 9
      metadataLog.versions.0.metadata.brokers.2.isFenced: true → false
      metadataLog.versions.0.metadata.brokers.2.disk: absent → 1
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1, 2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 5
      metadataLog.committed: 8 → 11
      controller.sessions: "[] → [2]"
      followers.2.position: none → 11
      followers.2.hasNewDisk: true → absent
