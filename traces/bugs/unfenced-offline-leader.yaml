# unfenced-offline-leader: A heartbeat that unfences a broker and reports its failed disk makes that broker the leader of partitions on the disk.
# 1. Both brokers are fenced, so the partition has no leader. Both replicas are eligible. Then the disk of one of them fails.
# 2. That broker's next heartbeat reports the disk, and unfences the broker. The controller elects it, and handles the failed disk as if nobody led the partition.
# 3. The broker stays the leader and serves nobody, although the other replica works.
# Fixed: No fix is known. In the model, a heartbeat with a newly failed directory does not unfence its broker. That was not tried on Kafka.
#
# Violated: unfenced-offline-leader: A heartbeat that unfences a broker and reports its failed disk makes that broker the leader of partitions on the disk.
# The trace has 3 steps, and 5 after faults stop.
# See it happen: quorate replay traces/bugs/unfenced-offline-leader.yaml

format: quorate-trace/2
property: partitions-get-leaders
says: "unfenced-offline-leader: A heartbeat that unfences a broker and reports its failed disk makes that broker the leader of partitions on the disk."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, directoryAssignment: reported, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetches, checkpoints ]
  budgets: { sessionExpiries: 2, cuts: 0, brokerCrashes: 0, diskFailures: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 205, depth: 5, shortest: true }
where: { what: a dead leader, partition: orders-0, leader: 1, isr: [ 1 ] }
steps:
  - action: ExpireSession # 1
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 2 → 1
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1, 2] → [2]"
  - action: ExpireSession # 2
    choice: { broker: 2 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[2] → []"
  - action: FailDisk # 3
    choice: { broker: 1, partition: orders-0 }
    changes:
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      replicas.1/orders-0.isOffline: absent → true
      replicas.2/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.diskFailures: 1 → 0
      followers.1.hasFailedDisk: absent → true
healing:
  - action: ReportOfflineReplicas # 1
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[] → [1]"
  - action: SendHeartbeat # 2
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1] → [1, 2]"
  - action: CommitMetadata # 3
    choice: {}
    changes:
      metadataLog.committed: 4 → 8
  - action: ReadMetadata # 4
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 4
      followers.1.position: 4 → 8
  - action: ReadMetadata # 5
    choice: { broker: 2, upTo: newest }
    changes:
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 4
      replicas.2/orders-0.leaderEpoch: 1 → 4
      replicas.2/orders-0.partitionEpoch: 1 → 4
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, …"
      followers.2.position: 4 → 8
