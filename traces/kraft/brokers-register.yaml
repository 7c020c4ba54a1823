# Violated: Once faults stop, every running broker is registered, and may lead. Wrong here: the controller's index keeps the eligible replicas that a change of min.insync.replicas has cleared
# The trace has 4 steps, and 4 after faults stop.
# See it happen: quorate replay traces/kraft/brokers-register.yaml

format: quorate-trace/2
property: brokers-register
says: "Once faults stop, every running broker is registered, and may lead. Wrong here: the controller's index keeps the eligible replicas that a change of min.insync.replicas has cleared"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    lastOtherVoter: checked, removedLastLeader: skipped, elrAfterReassignment: onlyReplicas, elrIndex: stale,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces, endAtElection: noticed }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0,
    electionTimeouts: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: random, seed: 1, path: "55:0:0", runs: 556, steps: 6811, shrunkFrom: 15 }
where: { what: a broker is not registered, broker: 1 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1, 2] → [2]"
  - action: AlterMinInsyncReplicas # 3
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
  - action: DeleteTopic # 4
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.deletedTopicIds: "[] → [1]"
      metadataLog.committed: 4 → 7
  - action: ReadMetadata # 2
    choice: { broker: 2, upTo: next }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  - action: ReadMetadata # 3
    choice: { broker: 2, upTo: newest }
    changes:
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      replicas.2/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 2, startOffset: 0… → none"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…  − {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: true, …"
      followers.2.position: 5 → 7
  - action: RestartBroker # 4
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
