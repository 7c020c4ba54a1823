# Violated: Once faults stop, every running broker is registered, and may lead. Wrong here: the controller tries to elect a last known leader that is no longer a replica
# The trace has 4 steps, and 6 after faults stop.
# See it happen: quorate replay traces/kraft/brokers-register-2.yaml

format: quorate-trace/2
property: brokers-register
says: "Once faults stop, every running broker is registered, and may lead. Wrong here: the controller tries to elect a last known leader that is no longer a replica"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    lastOtherVoter: checked, elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    uncleanElection: "on" }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0, memberChanges: 0,
    secondBrokers: 0 }
found: { by: random, seed: 1, path: "440:0:0", runs: 1323, steps: 17183, shrunkFrom: 9 }
where: { what: a broker is not registered, broker: 2 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 1} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 4 → none
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2], [1]], added: [1]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: ExpireLostSession # 3
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: CancelReassignment # 4
    choice: { partition: orders-0 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[2], [1]] → [[2], [1], [2]]"
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[2], [1], [2]] → [[2]]"
      metadataLog.committed: 4 → 7
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: next }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.1.position: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leader: 2 → none
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 3
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater… → none"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false,…"
      followers.1.position: 5 → 7
  - action: RestartBroker # 4
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
  - action: HandleFetch # 5
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleFetchResponse # 6
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
