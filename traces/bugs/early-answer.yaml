# early-answer: A leader that has not yet read a larger min.insync.replicas acknowledges a record that an eligible leader replica lacks.
# 1. The leader has a record that the follower lacks. It sends a request to remove the slow follower from the ISR.
# 2. min.insync.replicas becomes 2. The controller removes the follower from the ISR, which is now too small. So the follower stays eligible as leader.
# 3. The leader gets the response before it reads the new setting. It still needs only one replica, so it acknowledges the record.
# 4. The leader stops. The follower is eligible, and leads without the record.
# Fixed: No fix is known, because the bug is unreported. In the model, a leader first reads the metadata up to its ISR change, and only then uses the controller's response. That prevents the loss only together with the fix of raised-min-isr, because the leader can read both changes at once. The two together were tried in the model only.
#
# Violated: early-answer: A leader that has not yet read a larger min.insync.replicas acknowledges a record that an eligible leader replica lacks.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/early-answer.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "early-answer: A leader that has not yet read a larger min.insync.replicas acknowledges a record that an eligible leader replica lacks."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, records: 1, topicsCreated: 0,
    topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 1665, depth: 9, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, leaderEpoch: 2 }
steps:
  - action: ShutDownBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.shutdown: "none → {attempts: 0, asked: none}"
      budgets.controlledShutdowns: 1 → 0
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: ShrinkIsrOfSlowFollower # 3
    choice: { leader: 1, follower: 2, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: AlterMinInsyncReplicas # 4
    choice: { topic: orders, minInsyncReplicas: 2 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: HandleAlterPartition # 5
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: SendHeartbeat # 6
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.stopping: "{} → {1: 7}"
  - action: CommitMetadata # 7
    choice: {}
    changes:
      metadataLog.committed: 4 → 7
  - action: HandleAlterPartitionResponse # 8
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      replicas.1/orders-0.leadership.pending: "{isr: [1]} → none"
      replicas.1/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.1.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
