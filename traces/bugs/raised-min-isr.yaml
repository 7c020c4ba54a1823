# raised-min-isr: A leader that reads a larger min.insync.replicas together with a smaller ISR acknowledges a record that an eligible leader replica lacks.
# 1. The leader has a record that the follower lacks, and waits for the follower.
# 2. min.insync.replicas becomes 2, and then the follower is fenced. The ISR is now too small, so the follower stays eligible as leader.
# 3. The leader reads both changes at once, and applies the ISR first. It still needs only one replica, so it acknowledges the record.
# 4. The leader stops. The follower is eligible, and leads without the record.
# Fixed: No fix is known, because the bug is unreported. In the model, a broker applies a larger min.insync.replicas before the partition changes that it reads with it. A patched Kafka 4.4.0 that applies settings first lost no record.
#
# Violated: raised-min-isr: A leader that reads a larger min.insync.replicas together with a smaller ISR acknowledges a record that an eligible leader replica lacks.
# The trace has 9 steps.
# See it happen: quorate replay traces/bugs/raised-min-isr.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "raised-min-isr: A leader that reads a larger min.insync.replicas together with a smaller ISR acknowledges a record that an eligible leader replica lacks."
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
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetchResponses, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 23291, depth: 10, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, leaderEpoch: 2 }
steps:
  - action: AlterMinInsyncReplicas # 1
    choice: { topic: orders, minInsyncReplicas: 2 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: ExpireSession # 2
    choice: { broker: 2 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: CommitMetadata # 3
    choice: {}
    changes:
      metadataLog.committed: 4 → 6
  - action: SendHeartbeat # 4
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1] → [1, 2]"
  - action: Produce # 5
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: ReadMetadata # 6
    choice: { broker: 1, upTo: newest }
    changes:
      brokers.1.minInsyncReplicas.orders: 1 → 2
      metadata.1.brokers: "[1, 2] → [1]"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      replicas.1/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.1.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      followers.1.position: 4 → 6
  - action: ShutDownBroker # 7
    choice: { broker: 1 }
    changes:
      brokers.1.shutdown: "none → {attempts: 0, asked: none}"
      budgets.controlledShutdowns: 1 → 0
  - action: SendHeartbeat # 8
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.stopping: "{} → {1: 8}"
  - action: CommitMetadata # 9
    choice: {}
    changes:
      metadataLog.committed: 6 → 8
