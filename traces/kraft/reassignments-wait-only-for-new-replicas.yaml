# Violated: Once faults stop, a reassignment completes if the partition has a leader and the new replicas run. Only one that lowers the replication factor may wait for the others. Wrong here: a reassignment waits until all target replicas are in sync (KAFKA-19975)
# The trace has 2 steps, and 18 after faults stop.
# See it happen: quorate replay traces/kraft/reassignments-wait-only-for-new-replicas.yaml

format: quorate-trace/2
property: reassignments-wait-only-for-new-replicas
says: "Once faults stop, a reassignment completes if the partition has a leader and the new replicas run. Only one that lowers the replication factor may wait for the others. Wrong here: a reassignment waits until all target replicas are in sync (KAFKA-19975)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces, reassignmentEnds: allInSync }
  kafka: { clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1, brokersRemoved: 1,
    controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 71, steps: 852, shrunkFrom: 18 }
where: { what: a reassignment that waits for nothing, partition: orders-0, replicas: [ 2, 3, 1 ], adding: [ 3 ] }
steps:
  - action: ReassignReplica # 1
    choice: { partition: orders-0, from: 1, to: 3 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2, 1], [2, 3]], added: [3]}"
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: RemoveBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → removed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.2.position: 6 → none
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[2, 1], [2, 3]] → [[2, 3]]"
      metadataLog.committed: 6 → 7
  - action: ExpireLostSession # 2
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2, 3] → [1, 3]"
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.replicas: "[2, 1] → [2, 3, 1]"
      replicas.1/orders-0.leadership.followers: "{2: 0} → {2: 0, 3: none}"
      followers.1.position: 6 → 7
  - action: ReadMetadata # 4
    choice: { broker: 3, upTo: newest }
    changes:
      replicas.3/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.3: "{} → {orders-0: 0}"
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions: "− {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.3.position: 6 → 7
  - action: HandleFetch # 5
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [2, 1, 3]}"
      replicas.1/orders-0.leadership.followers.3: none → 0
      replicas.1/orders-0.leadership.followerEpochs: "{2: 2} → {2: 2, 3: 3}"
      fetchChannels.broker1>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 6
    choice: { broker: 1 }
    changes:
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleFetchResponse # 7
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker3: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: CommitMetadata # 8
    choice: {}
    changes:
      metadataLog.committed: 7 → 8
  - action: HandleAlterPartitionResponse # 9
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ReadMetadata # 10
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.brokers: "[1, 2, 3] → [1, 3]"
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      replicas.1/orders-0.leadership.pending: "{isr: [2, 1, 3]} → none"
      followers.1.position: 7 → 8
  - action: ReadMetadata # 11
    choice: { broker: 3, upTo: newest }
    changes:
      metadata.3.brokers: "[1, 2, 3] → [1, 3]"
      replicas.3/orders-0.partitionEpoch: 2 → 3
      metadataLog.versions: "− {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.3.position: 7 → 8
  - action: HandleFetch # 12
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 3]}"
      fetchChannels.broker1>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 13
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: HandleFetchResponse # 14
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker3: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: CommitMetadata # 15
    choice: {}
    changes:
      metadataLog.committed: 8 → 9
  - action: HandleAlterPartitionResponse # 16
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership.isr: "[1] → [1, 3]"
      replicas.1/orders-0.leadership.pending: "{isr: [1, 3]} → none"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: ReadMetadata # 17
    choice: { broker: 1, upTo: newest }
    changes:
      followers.1.position: 8 → 9
  - action: ReadMetadata # 18
    choice: { broker: 3, upTo: newest }
    changes:
      replicas.3/orders-0.partitionEpoch: 3 → 4
      metadataLog.versions: "− {offset: 8, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.3.position: 8 → 9
