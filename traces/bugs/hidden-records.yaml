# hidden-records: Records that have waited for a larger ISR stay above the high watermark after min.insync.replicas was lowered, until the next write.
# 1. One of two brokers is gone, so the ISR is smaller than min.insync.replicas. The leader acknowledges a record with acks=1, but its high watermark waits.
# 2. An administrator lowers min.insync.replicas, and the ISR is large enough now. But nothing makes the leader compute its high watermark, so consumers cannot read the record.
# Fixed: No fix is known. In the model, a leader computes its high watermark when it reads the lower value. Any write to the partition also does that.
#
# Violated: hidden-records: Records that have waited for a larger ISR stay above the high watermark after min.insync.replicas was lowered, until the next write.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/hidden-records.yaml

format: quorate-trace/2
property: replicas-catch-up
says: "hidden-records: Records that have waited for a larger ISR stay above the high watermark after min.insync.replicas was lowered, until the next write."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    acks: [ "1" ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, preferredElections: 0, brokersRemoved: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 84, depth: 5, shortest: true }
where: { what: a living replica out of sync, partition: orders-0, broker: 1, leader: 1, isr: [ 1 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → removed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.2.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 4 → 5
  - action: Produce # 3
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: AlterMinInsyncReplicas # 4
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      brokers.1.minInsyncReplicas.orders: 2 → 1
      replicas.1/orders-0.partitionEpoch: 2 → 3
      budgets.configsAltered: 1 → 0
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.topics.orders.minInsyncReplicas: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.versions.0.metadata.staleElrs: "absent → [{broker: 2, partition: orders-0}]"
      metadataLog.committed: 5 → 6
      followers.1.position: 5 → 6
