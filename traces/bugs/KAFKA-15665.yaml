# KAFKA-15665: A reassignment to fewer replicas removes an in-sync replica before the remaining replicas are in sync, so the ISR becomes smaller.
# 1. Broker 1 crashes, and leaves the ISR.
# 2. An administrator removes the replica on broker 2. No replica is added, so the controller waits for nothing. Only broker 3 is left in the ISR.
# Fixed: A reassignment is complete once all replicas that stay are in the ISR.
#
# Violated: KAFKA-15665: A reassignment to fewer replicas removes an in-sync replica before the remaining replicas are in sync, so the ISR becomes smaller.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15665.yaml

format: quorate-trace/2
property: reassignments-keep-the-isr
says: "KAFKA-15665: A reassignment to fewer replicas removes an in-sync replica before the remaining replicas are in sync, so the ISR becomes smaller."
model: kraft
baseline: defaults-2026
config:
  kraft: { reassignmentEnds: addedInSync }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, replicasRemoved: 1 }
found: { by: exhaustive, states: 33, depth: 4, shortest: true }
where: { partition: orders-0, replicas: [ 1, 3 ], isr: [ 3 ], before: [ 2, 3 ] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2, 3] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2, 3], pending: none, startOffset: 0, f… → none"
      fetchChannels.{broker2>broker1,broker3>broker1}: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 6 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.{2,3}.brokers: "[1, 2, 3] → [2, 3]"
      metadata.{2,3}.partitions.orders-0.leader: 1 → 2
      metadata.{2,3}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.{2/orders-0,3/orders-0}.leader: 1 → 2
      replicas.{2/orders-0,3/orders-0}.leaderEpoch: 1 → 2
      replicas.{2/orders-0,3/orders-0}.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2, 3], pending: none, startOffset: 0, foll…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2, 3] → [2, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2, 3] → [2, 3]"
      followers.{2,3}.position: 6 → 7
  - action: RemoveReplica # 3
    choice: { partition: orders-0, broker: 2 }
    changes:
      metadata.{2,3}.partitions.orders-0.leader: 2 → 3
      metadata.{2,3}.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.2/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 2, startOffset: 0… → none"
      replicas.3/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.3/orders-0.leader: 2 → 3
      replicas.3/orders-0.leaderEpoch: 2 → 3
      replicas.3/orders-0.partitionEpoch: 2 → 3
      replicas.3/orders-0.replicas: "[1, 2, 3] → [1, 3]"
      replicas.3/orders-0.leadership: "none → {controllerEpoch: 0, isr: [3], pending: none, startOffset: 0, followe…"
      replicas.3/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      budgets.replicasRemoved: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1, 3]], added: []}"
      metadataLog.versions.0.offset: 7 → 8
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2, 3] → [1, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 3] → [3]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 7 → 8
      followers.{2,3}.position: 7 → 8
