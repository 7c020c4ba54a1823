# endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running.
# 1. The only replica is moved from broker 1 to broker 2. Broker 2 is listed as a replica to add.
# 2. Before that is done, the partition is moved back to broker 1. Broker 2 is now listed as a replica to remove, and still as one to add. So the reassignment waits for an ISR that includes broker 2 and also excludes it.
# Fixed: No fix is known, because the bug is unreported. In the model, a new reassignment replaces an earlier one.
#
# Violated: endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running.
# The trace has 2 steps, and 12 after faults stop.
# See it happen: quorate replay traces/bugs/endless-reassignment.yaml

format: quorate-trace/2
property: cluster-heals
says: "endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, controllerFailovers: 0 }
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where: { what: a reassignment left unfinished, partition: orders-0, replicas: [ 1, 2 ], target: [ 1 ] }
steps:
  - action: ReassignReplica # 1
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1], [2]], added: [2]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1], [2]] → [[1], [2], [1]]"
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[1], [2], [1]] → [[1]]"
      metadataLog.committed: 4 → 6
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: next }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.replicas: "[1] → [2, 1]"
      replicas.1/orders-0.leadership.followers: "{} → {2: none}"
      followers.1.position: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.replicas: "[2, 1] → [1, 2]"
      followers.1.position: 5 → 6
  - action: ReadMetadata # 4
    choice: { broker: 2, upTo: next }
    changes:
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  - action: ReadMetadata # 5
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.replicas: "[2, 1] → [1, 2]"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 5 → 6
  - action: HandleFetch # 6
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      replicas.1/orders-0.leadership.followers.2: none → 0
      replicas.1/orders-0.leadership.followerEpochs: "absent → {2: 2}"
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 7
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleFetchResponse # 8
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: CommitMetadata # 9
    choice: {}
    changes:
      metadataLog.committed: 6 → 7
  - action: HandleAlterPartitionResponse # 10
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership.isr: "[1] → [1, 2]"
      replicas.1/orders-0.leadership.pending: "{isr: [1, 2]} → none"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ReadMetadata # 11
    choice: { broker: 1, upTo: newest }
    changes:
      followers.1.position: 6 → 7
  - action: ReadMetadata # 12
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 3 → 4
      metadataLog.versions: "− {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 6 → 7
