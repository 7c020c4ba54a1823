# removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back.
# 1. Broker 2 has the only replica, and a record is acknowledged. The partition is moved to broker 1, and broker 2 deletes its replica. It stays eligible, because the ISR is smaller than min.insync.replicas.
# 2. Broker 1 crashes, and its session ends. The ISR is empty now.
# 3. The partition is given back to broker 2. It is eligible, so the controller makes it the leader at once, with an empty log.
# Fixed: None is known, because no issue reports it. In the model, only replicas of the partition are eligible.
#
# Broken: removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back.
# by 5 steps.
# See it happen: quorate replay traces/bugs/removed-replica.yaml

property: acknowledged-records-survive
says: "removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back."
model: kraft
baseline: defaults-2026
config:
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, controllerFailovers: 0 }
found: { by: exhaustive, states: 144, depth: 6, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, leaderEpoch: 4 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 2 → 1
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "none → {topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc…"
      replicas.2/orders-0: "{topicId: 1, log: [{epoch: 1, value: 1}], logStart: 0, epochs: [{epoc… → none"
      checkpoints.1: "{} → {orders-0: 1}"
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 3
      metadataLog.committed: 4 → 6
      followers.{1,2}.position: 4 → 6
  - action: CrashBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 2} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 2 → -1
      replicas.1/orders-0.partitionEpoch: 3 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 1, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 6 → none
  - action: ExpireLostSession # 4
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → none
      metadata.2.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 6 → 7
  - action: ReassignReplica # 5
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      metadata.2.partitions.orders-0.leader: none → 2
      metadata.2.partitions.orders-0.leaderEpoch: 3 → 4
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [{epoch: 4, startOffset: 0…"
      checkpoints.2.orders-0: 1 → 0
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1]] → [[2]]"
      history.reassigned.orders-0.added: "[1] → [1, 2]"
      metadataLog.versions.0.offset: 7 → 8
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1, 2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 7 → 8
      followers.2.position: 7 → 8
