# KAFKA-13198: A broker keeps its replica of a partition that was moved to other brokers, and can still act as its leader.
# 1. The only replica of a partition is moved from broker 1 to broker 2.
# 2. The reassignment is complete, and broker 1 reads that. It keeps its replica, and acts as the leader.
# Fixed: A broker deletes its replica when it reads that the partition is no longer assigned to it.
#
# Violated: KAFKA-13198: A broker keeps its replica of a partition that was moved to other brokers, and can still act as its leader.
# The trace has 1 step, and 10 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-13198.yaml

format: quorate-trace/2
property: cluster-heals
says: "KAFKA-13198: A broker keeps its replica of a partition that was moved to other brokers, and can still act as its leader."
model: kraft
baseline: defaults-2026
config:
  kraft: { removedReplicas: kept }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 2, depth: 2, shortest: true }
where: { what: a stray replica, partition: orders-0, broker: 1, replicas: [ 2 ] }
steps:
  - action: ReassignReplica # 1
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1], [2]], added: [2]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[1], [2]] → [[2]]"
      metadataLog.committed: 4 → 5
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.replicas: "[1] → [2, 1]"
      replicas.1/orders-0.leadership.followers: "{} → {2: none}"
      followers.1.position: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  - action: HandleFetch # 4
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      replicas.1/orders-0.leadership.followers.2: none → 0
      replicas.1/orders-0.leadership.followerEpochs: "absent → {2: 2}"
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 5
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleFetchResponse # 6
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: CommitMetadata # 7
    choice: {}
    changes:
      metadataLog.committed: 5 → 6
  - action: HandleAlterPartitionResponse # 8
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ReadMetadata # 9
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.partitions.orders-0.leader: 1 → 2
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      followers.1.position: 5 → 6
  - action: ReadMetadata # 10
    choice: { broker: 2, upTo: newest }
    changes:
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.replicas: "[2, 1] → [2]"
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 5 → 6
