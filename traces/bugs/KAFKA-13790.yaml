# KAFKA-13790: A leader that reads an outdated ISR change in the metadata log returns to that ISR, and acknowledges a record that the newest member lacks.
# 1. The leader removes a slow follower from the ISR and adds it again. The controller has responded to both requests before the leader reads the removal in the metadata log.
# 2. The leader reads the removal, and goes back to an ISR without the follower.
# 3. It acknowledges a record that the follower lacks. For the controller, the follower is in the ISR, so the controller makes it the leader.
# Fixed: A broker skips a change of a partition if it knows a later partition epoch.
#
# Violated: KAFKA-13790: A leader that reads an outdated ISR change in the metadata log returns to that ISR, and acknowledges a record that the newest member lacks.
# The trace has 14 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13790.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "KAFKA-13790: A leader that reads an outdated ISR change in the metadata log returns to that ISR, and acknowledges a record that the newest member lacks."
model: kraft
baseline: defaults-2026
config:
  kraft: { knownChange: keepsPending, olderChange: applied }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetchResponses, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, records: 2, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 10674, depth: 15, shortest: true }
where: { partition: orders-0, offset: 1, record: 2, broker: 2, leaderEpoch: 2 }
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
      budgets.records: 2 → 1
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 3
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker2>broker1.0.offset: 0 → 1
      fetchChannels.broker2>broker1.0.lastFetchedEpoch: none → 1
  - action: ShrinkIsrOfSlowFollower # 4
    choice: { leader: 1, follower: 2, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 5
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: CommitMetadata # 6
    choice: {}
    changes:
      metadataLog.committed: 4 → 5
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
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: SendHeartbeat # 10
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.stopping: "{} → {1: 7}"
  - action: CommitMetadata # 11
    choice: {}
    changes:
      metadataLog.committed: 5 → 7
  - action: HandleAlterPartitionResponse # 12
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership.isr: "[1] → [1, 2]"
      replicas.1/orders-0.leadership.pending: "{isr: [1, 2]} → none"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ReadMetadata # 13
    choice: { broker: 1, upTo: next }
    changes:
      replicas.1/orders-0.partitionEpoch: 3 → 2
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      followers.1.position: 4 → 5
  - action: Produce # 14
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 1, value: 2}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      counters.records: 1 → 2
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 2}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
