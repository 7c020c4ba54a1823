# KAFKA-13127: When a broker starts, it deletes the replicas that it should keep.
# 1. A record is acknowledged by the only replica of its partition.
# 2. The broker crashes and starts again. It believes that it should not have this replica, and deletes it.
# Fixed: A broker deletes the replicas that it should not have, and keeps the others.
#
# Violated: KAFKA-13127: When a broker starts, it deletes the replicas that it should keep.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13127.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "KAFKA-13127: When a broker starts, it deletes the replicas that it should keep."
model: kraft
baseline: defaults-2026
config:
  kraft: { strayReplicas: inverted }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, metadata, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 19, depth: 6, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 3 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 2 → none
  - action: ExpireLostSession # 3
    choice: { broker: 1 }
    changes:
      metadataLog.versions.0.offset: 2 → 3
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 2 → 3
      controller.sessions: "[1] → []"
  - action: RestartBroker # 4
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: RegisterBroker # 5
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 4
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 3}"
      replicas.1/orders-0.log: "[{epoch: 1, value: 1}] → []"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 3, startOffset: 0}]"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: -1 → 3
      replicas.1/orders-0.partitionEpoch: -1 → 4
      replicas.1/orders-0.replicas: "[] → [1]"
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      checkpoints.1.orders-0: 1 → 0
      metadataLog.versions.0.offset: 3 → 5
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 4
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 3 → 5
      controller.sessions: "[] → [1]"
      followers.1.position: none → 5
