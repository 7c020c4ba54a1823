# rejected-expansion: Records that have waited for a new ISR member stay above the high watermark after the controller rejects that member, until the next write.
# 1. The leader asks the controller to add a follower to the ISR, and that follower fails. The leader appends a record, but its high watermark waits for the follower.
# 2. The controller rejects the follower, and the leader returns to the committed ISR. But nothing makes it compute its high watermark, so consumers cannot read the record.
# Fixed: No fix is known. In the model, a leader computes its high watermark when it returns to the committed ISR.
#
# Violated: rejected-expansion: Records that have waited for a new ISR member stay above the high watermark after the controller rejects that member, until the next write.
# The trace has 6 steps, and 5 after faults stop.
# See it happen: quorate replay traces/bugs/rejected-expansion.yaml

format: quorate-trace/2
property: replicas-catch-up
says: "rejected-expansion: Records that have waited for a new ISR member stay above the high watermark after the controller rejects that member, until the next write."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ "1" ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetches, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, brokersRemoved: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 1359, depth: 7, shortest: true }
where: { what: a living replica out of sync, partition: orders-0, broker: 1, leader: 1, isr: [ 1 ] }
steps:
  - action: ExpireSession # 1
    choice: { broker: 2 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: SendHeartbeat # 2
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1] → [1, 2]"
  - action: CommitMetadata # 3
    choice: {}
    changes:
      metadataLog.committed: 4 → 6
  - action: ReadMetadata # 4
    choice: { broker: 1, upTo: newest }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      followers.1.position: 4 → 6
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: RemoveBroker # 5
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → removed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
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
  - action: Produce # 6
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
healing:
  - action: ExpireLostSession # 1
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false,…"
      metadataLog.committed: 6 → 7
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadataLog.versions: "− {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.1.position: 6 → 7
  - action: HandleAlterPartition # 4
    choice: { broker: 1 }
    changes:
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleAlterPartitionResponse # 5
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.leadership.pending: "{isr: [1, 2]} → none"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
