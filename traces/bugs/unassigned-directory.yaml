# unassigned-directory: A broker does not report the log directory of a replica that a reassignment adds, so that replica stays the leader after its disk has failed.
# 1. An administrator adds broker 2 to the replicas of a partition. Broker 2 has several log directories, and does not report in which one it has created the replica.
# 2. Broker 2 becomes the leader, and the disk with that replica fails. Broker 2 reports the failed directory.
# 3. The controller knows of no replica in that directory. Broker 2 stays the leader and serves nobody, although broker 1 is in the ISR.
# Fixed: No fix is known, because the bug is unreported. In the model, a broker reports the directory of an added replica like that of any new one. A patched Kafka 4.4.0 that does so failed over.
#
# Violated: unassigned-directory: A broker does not report the log directory of a replica that a reassignment adds, so that replica stays the leader after its disk has failed.
# The trace has 3 steps, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/unassigned-directory.yaml

format: quorate-trace/2
property: partitions-get-leaders
says: "unassigned-directory: A broker does not report the log directory of a replica that a reassignment adds, so that replica stays the leader after its disk has failed."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, directoryAssignment: reported, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, diskFailures: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, controllerFailovers: 0, freeReassignments: 1 }
found: { by: exhaustive, states: 27, depth: 4, shortest: true }
where: { what: a partition without a leader, partition: orders-0, leader: 2, isr: [ 1, 2 ] }
steps:
  - action: ReassignPartition # 1
    choice: { partition: orders-0, replicas: [ 2, 1 ] }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 3
      replicas.1/orders-0.replicas: "[1] → [2, 1]"
      replicas.1/orders-0.leadership.isr: "[1] → [1, 2]"
      replicas.1/orders-0.leadership.followers: "{} → {2: 0}"
      replicas.1/orders-0.leadership.followerEpochs: "absent → {2: 2}"
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.freeReassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2, 1]], added: [2]}"
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.brokers.2.unassigned: "absent → {orders-0: 1}"
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 3
      metadataLog.committed: 4 → 6
      followers.{1,2}.position: 4 → 6
      followers.2.unreported: "absent → {orders-0: 1}"
  - action: ElectPreferredLeader # 2
    choice: { partition: orders-0 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 1 → 2
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.{1/orders-0,2/orders-0}.leader: 1 → 2
      replicas.{1/orders-0,2/orders-0}.leaderEpoch: 1 → 2
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.preferredElections: 1 → 0
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 6 → 7
      followers.{1,2}.position: 6 → 7
  - action: FailDisk # 3
    choice: { broker: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.awaiting: true → false
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      replicas.2/orders-0.isOffline: absent → true
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      budgets.diskFailures: 1 → 0
      followers.2.hasFailedDisk: absent → true
healing:
  - action: ReportOfflineReplicas # 1
    choice: { broker: 2 }
    changes:
      metadataLog.versions.0.offset: 7 → 8
      metadataLog.versions.0.metadata.brokers.2.offline: "absent → {orders-0: 1}"
      metadataLog.committed: 7 → 8
      followers.{1,2}.position: 7 → 8
