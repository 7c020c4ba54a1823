# Violated: Once faults stop, a reassignment completes if the leader and all target replicas run. Wrong here: a second reassignment keeps the replicas that the first one was adding
# The trace has 2 steps, and 12 after faults stop.
# See it happen: quorate replay traces/kraft/reassignments-complete.yaml

format: quorate-trace/2
property: reassignments-complete
says: "Once faults stop, a reassignment completes if the leader and all target replicas run. Wrong here: a second reassignment keeps the replicas that the first one was adding"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "4:0:0", runs: 18, steps: 188, shrunkFrom: 21 }
where: { what: a reassignment left unfinished, partition: orders-0, replicas: [ 2, 1 ], target: [ 2 ] }
steps:
  - action: ReassignReplica # 1
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2], [1]], added: [1]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[2], [1]] → [[2], [1], [2]]"
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[2], [1], [2]] → [[2]]"
      metadataLog.committed: 4 → 6
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: next }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      followers.1.position: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.replicas: "[1, 2] → [2, 1]"
      followers.1.position: 5 → 6
  - action: ReadMetadata # 4
    choice: { broker: 2, upTo: next }
    changes:
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.replicas: "[2] → [1, 2]"
      replicas.2/orders-0.leadership.followers: "{} → {1: none}"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  - action: ReadMetadata # 5
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.replicas: "[1, 2] → [2, 1]"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 5 → 6
  - action: HandleFetch # 6
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      replicas.2/orders-0.leadership.followers.1: none → 0
      replicas.2/orders-0.leadership.followerEpochs: "absent → {1: 1}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      controllerChannels.broker2>controller: "+ {kind: AlterPartition, brokerEpoch: 2, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 7
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker2>controller: "− {kind: AlterPartition, brokerEpoch: 2, partition: orders-0, change: {…"
      controllerChannels.controller>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 2, partition: orders-0, r…"
  - action: HandleFetchResponse # 8
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: CommitMetadata # 9
    choice: {}
    changes:
      metadataLog.committed: 6 → 7
  - action: HandleAlterPartitionResponse # 10
    choice: { broker: 2 }
    changes:
      brokers.2.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.2/orders-0.partitionEpoch: 3 → 4
      replicas.2/orders-0.leadership.isr: "[2] → [2, 1]"
      replicas.2/orders-0.leadership.pending: "{isr: [2, 1]} → none"
      controllerChannels.controller>broker2: "− {kind: AlterPartitionResponse, brokerEpoch: 2, partition: orders-0, r…"
  - action: ReadMetadata # 11
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 3 → 4
      followers.1.position: 6 → 7
  - action: ReadMetadata # 12
    choice: { broker: 2, upTo: newest }
    changes:
      metadataLog.versions: "− {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 6 → 7
