# KAFKA-14616: A broker that was down while a topic was deleted and recreated has no replica of the new topic.
# 1. A broker crashes. Meanwhile, the topic is deleted and recreated.
# 2. The broker restarts. Its replica of the deleted topic blocks the new one. The broker deletes the old replica too late, and does not create the new one.
# Fixed: A broker deletes the replicas that it should not have before it creates those that it lacks.
#
# Violated: KAFKA-14616: A broker that was down while a topic was deleted and recreated has no replica of the new topic.
# The trace has 3 steps, and 4 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-14616.yaml

format: quorate-trace/2
property: cluster-heals
says: "KAFKA-14616: A broker that was down while a topic was deleted and recreated has no replica of the new topic."
model: kraft
baseline: defaults-2026
config:
  kraft: { strayReplicas: deletedLast }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 37, depth: 4, shortest: true }
where: { what: a living replica out of sync, partition: orders-0, broker: 1, leader: 2, isr: [ 2 ] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 4 → none
  - action: DeleteTopic # 2
    choice: { topic: orders }
    changes:
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.2/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater… → none"
      budgets.topicsDeleted: 1 → 0
      history.deletedTopicIds: "[] → [1]"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.topics.orders: "{topicId: 1, minInsyncReplicas: 1} → absent"
      metadataLog.versions.0.metadata.partitions.orders-0: "{replicas: [1, 2], adding: [], removing: [], isr: [1, 2], elr: [], la… → absent"
      metadataLog.committed: 4 → 5
      followers.2.position: 4 → 5
  - action: CreateTopic # 3
    choice: { topic: orders, startIndex: 0 }
    changes:
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
      metadata.2.partitions.orders-0: "absent → {topicId: 2, leader: 1, leaderEpoch: 0}"
      replicas.2/orders-0: "none → {topicId: 2, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      counters.topicIds: 1 → 2
      budgets.topicsCreated: 1 → 0
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.topics.orders: "absent → {topicId: 2, minInsyncReplicas: 1}"
      metadataLog.versions.0.metadata.partitions.orders-0: "absent → {replicas: [1, 2], adding: [], removing: [], isr: [1, 2], elr: [], la…"
      metadataLog.committed: 5 → 6
      followers.2.position: 5 → 6
healing:
  - action: ExpireLostSession # 1
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 0 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 0 → 1
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 6 → 7
  - action: RequestMetadata # 2
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2] → [2]"
      clients.client1.metadata.partitions.orders-0.topicId: 1 → 2
      clients.client1.metadata.partitions.orders-0.leader: 1 → 2
  - action: RestartBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  - action: RegisterBroker # 4
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 8
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 2, leader: 2, leaderEpoch: 1}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: false, highWate… → none"
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 8
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.committed: 7 → 9
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 9
      followers.2.position: 7 → 9
