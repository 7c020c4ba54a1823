# stale-elr-index: A crashed broker cannot register if it was in a topic's ELR when min.insync.replicas changed, and the topic was later deleted.
# 1. A broker crashes, and its session ends. The ISR is smaller than min.insync.replicas, so the broker is eligible.
# 2. An administrator changes min.insync.replicas. That clears the eligible replicas, but the controller's index still lists the partition for the broker.
# 3. The topic is deleted. The controller removes it from the index only for eligible replicas, so the entry stays.
# 4. The broker starts again. The controller goes through its entries, finds no such topic, and throws at each attempt to register.
# Fixed: No fix is known, because the bug is unreported. In the model, the index forgets the replicas that are no longer eligible.
#
# Violated: stale-elr-index: A crashed broker cannot register if it was in a topic's ELR when min.insync.replicas changed, and the topic was later deleted.
# The trace has 4 steps, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/stale-elr-index.yaml

format: quorate-trace/2
property: brokers-register
says: "stale-elr-index: A crashed broker cannot register if it was in a topic's ELR when min.insync.replicas changed, and the topic was later deleted."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 56, depth: 5, shortest: true }
where: { what: a broker is not registered, broker: 1 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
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
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: AlterMinInsyncReplicas # 3
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      brokers.2.minInsyncReplicas.orders: 2 → 1
      replicas.2/orders-0.partitionEpoch: 2 → 3
      budgets.configsAltered: 1 → 0
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.topics.orders.minInsyncReplicas: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.versions.0.metadata.staleElrs: "absent → [{broker: 1, partition: orders-0}]"
      metadataLog.committed: 5 → 6
      followers.2.position: 5 → 6
  - action: DeleteTopic # 4
    choice: { topic: orders }
    changes:
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      replicas.2/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 2, startOffset: 0… → none"
      budgets.topicsDeleted: 1 → 0
      history.deletedTopicIds: "[] → [1]"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.topics.orders: "{topicId: 1, minInsyncReplicas: 1} → absent"
      metadataLog.versions.0.metadata.partitions.orders-0: "{replicas: [1, 2], adding: [], removing: [], isr: [2], elr: [], lastL… → absent"
      metadataLog.versions.0.metadata.staleElrs: "[{broker: 1, partition: orders-0}] → [{broker: 1, partition: none}]"
      metadataLog.committed: 6 → 7
      followers.2.position: 6 → 7
healing:
  - action: RestartBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
