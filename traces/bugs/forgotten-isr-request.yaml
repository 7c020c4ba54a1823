# forgotten-isr-request: A leader that reads an already known ISR change forgets its pending ISR request, which the controller can still accept.
# 1. The leader removes a slow follower from the ISR, and receives the controller's response. The follower catches up, so the leader sends a request to add it again.
# 2. Then the leader reads the removal in the metadata log, and forgets its request. Once the follower has not caught up for replica.lag.time.max.ms, the leader no longer waits for it. That time must pass before the leader reads the larger ISR.
# 3. The controller adds the follower to the ISR. The leader acknowledges a record that only it has.
# 4. The follower is the preferred leader, and is elected. It leads without the record.
# Fixed: No fix is known, because the bug is unreported. In the model, the leader continues to wait for the members that it has requested to add. That also covers a snapshot, which makes a leader apply an unchanged partition again.
#
# Violated: forgotten-isr-request: A leader that reads an already known ISR change forgets its pending ISR request, which the controller can still accept.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/forgotten-isr-request.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "forgotten-isr-request: A leader that reads an already known ISR change forgets its pending ISR request, which the controller can still accept."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetchResponses, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, records: 2, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 3575, depth: 13, shortest: true }
where: { partition: orders-0, offset: 1, record: 2, broker: 1, leaderEpoch: 2 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 2 → 1
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 2
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker1>broker2.0.offset: 0 → 1
      fetchChannels.broker1>broker2.0.lastFetchedEpoch: none → 1
  - action: ShrinkIsrOfSlowFollower # 3
    choice: { leader: 2, follower: 1, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 4
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: CommitMetadata # 5
    choice: {}
    changes:
      metadataLog.committed: 6 → 7
  - action: HandleAlterPartitionResponse # 6
    choice: { broker: 2 }
    changes:
      brokers.2.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.partitionEpoch: 3 → 4
      replicas.2/orders-0.leadership.isr: "[2, 1] → [2]"
      replicas.2/orders-0.leadership.pending: "{isr: [2]} → none"
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.2.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      controllerChannels.controller>broker2: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleFetch # 7
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      replicas.2/orders-0.leadership.followers.1: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: ReadMetadata # 8
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.leadership.pending: "{isr: [2, 1]} → none"
      followers.2.position: 6 → 7
  - action: HandleAlterPartition # 9
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: Produce # 10
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: 2}"
      replicas.2/orders-0.highWatermark: 1 → 2
      checkpoints.2.orders-0: 1 → 2
      counters.records: 1 → 2
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 2}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
  - action: ElectPreferredLeader # 11
    choice: { partition: orders-0 }
    changes:
      budgets.preferredElections: 1 → 0
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
  - action: CommitMetadata # 12
    choice: {}
    changes:
      metadataLog.committed: 7 → 9
