# KAFKA-13916: The controller accepts a fenced broker into the ISR, which may then have no member that can lead.
# 1. The leader removes a slow follower from the ISR.
# 2. The session of the follower ends, and the controller fences it. The follower still runs and fetches.
# 3. The follower has caught up, and the leader has not read yet that it is fenced. The leader sends a request to add the follower to the ISR, and the controller accepts it.
# Fixed: The controller rejects members that are fenced or shutting down, and leaders do not request them.
#
# Violated: KAFKA-13916: The controller accepts a fenced broker into the ISR, which may then have no member that can lead.
# The trace has 9 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13916.yaml

format: quorate-trace/2
property: isr-members-are-live
says: "KAFKA-13916: The controller accepts a fenced broker into the ISR, which may then have no member that can lead."
model: kraft
baseline: defaults-2026
config:
  kraft: { isrEligibility: unchecked, knownChange: keepsPending, isrAnswers: afterMetadata }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetchResponses, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, records: 1, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 2252, depth: 10, shortest: true }
where: { partition: orders-0, broker: 2, isr: [ 1, 2 ], before: [ 1 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 2
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker2>broker1.0.offset: 0 → 1
      fetchChannels.broker2>broker1.0.lastFetchedEpoch: none → 1
  - action: ShrinkIsrOfSlowFollower # 3
    choice: { leader: 1, follower: 2, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 4
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: CommitMetadata # 5
    choice: {}
    changes:
      metadataLog.committed: 4 → 5
  - action: ExpireSession # 6
    choice: { broker: 2 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: HandleAlterPartitionResponse # 7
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
  - action: HandleFetch # 8
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      replicas.1/orders-0.leadership.followers.2: 0 → 1
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 9
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
