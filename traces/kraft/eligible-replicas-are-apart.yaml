# Violated: Only replicas outside the ISR are eligible, and only while the ISR is smaller than min.insync.replicas. Wrong here: a replica that a reassignment removes stays eligible
# The trace has 7 steps.
# See it happen: quorate replay traces/kraft/eligible-replicas-are-apart.yaml

format: quorate-trace/2
property: eligible-replicas-are-apart
says: "Only replicas outside the ISR are eligible, and only while the ISR is smaller than min.insync.replicas. Wrong here: a replica that a reassignment removes stays eligible"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 2, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "1:0:0", runs: 12, steps: 53, shrunkFrom: 8, shortest: true }
where: { partition: orders-0, isr: [ 1 ], elr: [ 2 ], replicas: [ 1 ], minInsyncReplicas: 2 }
steps:
  - action: ReassignReplica # 1
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2], [1]], added: [1]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[2], [1]] → [[1]]"
      metadataLog.committed: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      followers.1.position: 4 → 5
  - action: ReadMetadata # 4
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.replicas: "[2] → [1, 2]"
      replicas.2/orders-0.leadership.followers: "{} → {1: none}"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  - action: HandleFetch # 5
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      replicas.2/orders-0.leadership.followers.1: none → 0
      replicas.2/orders-0.leadership.followerEpochs: "absent → {1: 1}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 2, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 6
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 2, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 2, partition: orders-0, r…"
  - action: CommitMetadata # 7
    choice: {}
    changes:
      metadataLog.committed: 5 → 6
