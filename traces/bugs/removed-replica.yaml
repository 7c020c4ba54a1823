# removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back.
# 1. Broker 2 has the only replica, and a record is acknowledged. The partition is moved to broker 1, and broker 2 deletes its replica. It stays eligible, because the ISR is smaller than min.insync.replicas.
# 2. Both brokers shut down cleanly, and the partition is given back to broker 2. The ISR is empty, and both are eligible.
# 3. Broker 2 starts again. It is a replica and eligible, so the controller makes it the leader, with an empty log.
# Fixed: No fix is known, because the bug is unreported. In the model, only replicas of the partition are eligible.
#
# Violated: removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/removed-replica.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "removed-replica: A replica stays eligible after a reassignment has removed it, so it can lead with an empty log if its broker gets the partition back."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 2, slowFollowers: 0, records: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2,
    controllerFailovers: 0 }
found: { by: exhaustive, states: 690, depth: 8, shortest: true }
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
  - action: ShutDownBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 2} → absent"
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → none
      metadata.2.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "− {epoch: 2, startOffset: 1}"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 2 → -1
      replicas.1/orders-0.partitionEpoch: 3 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 1, followe… → none"
      budgets.controlledShutdowns: 2 → 1
      metadataLog.versions.0.offset: 6 → 8
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 6 → 8
      controller.sessions: "[1, 2] → [2]"
      followers.1.position: 6 → none
      followers.1.stoppedCleanly: none → 1
      followers.2.position: 6 → 8
  - action: ShutDownBroker # 4
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.2.brokers: "[2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: none, leaderEpoch: 3} → absent"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 8 → 9
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.committed: 8 → 9
      controller.sessions: "[2] → []"
      followers.2.position: 8 → none
      followers.2.stoppedCleanly: none → 2
  - action: ReassignReplica # 5
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1]] → [[2]]"
      history.reassigned.orders-0.added: "[1] → [1, 2]"
      metadataLog.versions.0.offset: 9 → 10
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 9 → 10
  - action: RestartBroker # 6
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
  - action: RegisterBroker # 7
    choice: { broker: 2 }
    changes:
      brokers.2.brokerEpoch: none → 11
      brokers.2.checkpoints: false → true
      brokers.2.minInsyncReplicas: "{} → {orders: 2}"
      brokers.2.isStarting: true → absent
      metadata.2.brokers: "[] → [2]"
      metadata.2.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 4}"
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [{epoch: 4, startOffset: 0…"
      checkpoints.2.orders-0: 1 → 0
      metadataLog.versions.0.offset: 10 → 12
      metadataLog.versions.0.metadata.brokers.2.epoch: 2 → 11
      metadataLog.versions.0.metadata.brokers.2.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1, 2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 5 → 6
      metadataLog.committed: 10 → 12
      controller.sessions: "[] → [2]"
      followers.2.position: none → 12
      followers.2.stoppedCleanly: 2 → none
