# Violated: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk. With KRaft, that includes a last known leader elected because no replica is eligible. Wrong here: a leader forgets its pending ISR when it learns of the previous change
# The trace has 13 steps.
# See it happen: quorate replay traces/kraft/acknowledged-records-survive.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk. With KRaft, that includes a last known leader elected because no replica is eligible. Wrong here: a leader forgets its pending ISR when it learns of the previous change"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  inFlight: kept
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, records: 2, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 10995, depth: 14, shortest: true }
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
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleFetchResponse # 3
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: ShrinkIsrOfSlowFollower # 4
    choice: { leader: 2, follower: 1, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 5
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: CommitMetadata # 6
    choice: {}
    changes:
      metadataLog.committed: 6 → 7
  - action: HandleAlterPartitionResponse # 7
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
  - action: HandleFetch # 8
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      replicas.2/orders-0.leadership.followers.1: 0 → 1
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 1,…"
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: ReadMetadata # 9
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.leadership.pending: "{isr: [2, 1]} → none"
      followers.2.position: 6 → 7
  - action: HandleAlterPartition # 10
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ElectPreferredLeader # 11
    choice: { partition: orders-0 }
    changes:
      budgets.preferredElections: 1 → 0
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 4, isFenced: false, isSto…"
  - action: CommitMetadata # 12
    choice: {}
    changes:
      metadataLog.committed: 7 → 9
  - action: Produce # 13
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: 2}"
      replicas.2/orders-0.highWatermark: 1 → 2
      checkpoints.2.orders-0: 1 → 2
      counters.records: 1 → 2
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 2}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
