# forgotten-last-leader: If min.insync.replicas changes while a partition has no leader, it gets none when its brokers return.
# 1. The only broker in the ISR shuts down cleanly. The ISR is empty now, and the broker is eligible and the last known leader.
# 2. An administrator changes min.insync.replicas. The controller clears the eligible replicas, and the last known leader with them.
# 3. The broker returns with all its records. Nothing says any more that it may lead, so the partition stays without a leader.
# Fixed: No fix is known. In the model, the controller keeps the last known leader. An administrator can request an unclean election, but that elects the first replica that runs, which may lack records.
#
# Violated: forgotten-last-leader: If min.insync.replicas changes while a partition has no leader, it gets none when its brokers return.
# The trace has 2 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/forgotten-last-leader.yaml

format: quorate-trace/2
property: partitions-get-leaders
says: "forgotten-last-leader: If min.insync.replicas changes while a partition has no leader, it gets none when its brokers return."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 9, depth: 3, shortest: true }
where: { what: a partition without a leader, partition: orders-0, leader: null, isr: [], replicas: [ 1 ] }
steps:
  - action: ShutDownBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → none
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 6
      controller.sessions: "[1, 2] → [2]"
      followers.1.position: 4 → none
      followers.1.stoppedCleanly: none → 1
      followers.2.position: 4 → 6
  - action: AlterMinInsyncReplicas # 2
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      brokers.2.minInsyncReplicas.orders: 2 → 1
      budgets.configsAltered: 1 → 0
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.topics.orders.minInsyncReplicas: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.versions.0.metadata.staleElrs: "absent → [{broker: 1, partition: orders-0}]"
      metadataLog.committed: 6 → 7
      followers.2.position: 6 → 7
healing:
  - action: RestartBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: RegisterBroker # 2
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 8
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: none, leaderEpoch: 2}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.leaderEpoch: -1 → 2
      replicas.1/orders-0.partitionEpoch: -1 → 3
      replicas.1/orders-0.replicas: "[] → [1]"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: false}"
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 8
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.committed: 7 → 9
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 9
      followers.1.stoppedCleanly: 1 → none
      followers.2.position: 7 → 9
