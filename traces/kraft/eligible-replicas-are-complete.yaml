# Violated: Every eligible leader replica holds all records acknowledged with acks=all. A broker that has lost some in a restart stays eligible only until it registers. Wrong here: replicas stay eligible when min.insync.replicas changes (KAFKA-16540)
# The trace has 7 steps.
# See it happen: quorate replay traces/kraft/eligible-replicas-are-complete.yaml

format: quorate-trace/2
property: eligible-replicas-are-complete
says: "Every eligible leader replica holds all records acknowledged with acks=all. A broker that has lost some in a restart stays eligible only until it registers. Wrong here: replicas stay eligible when min.insync.replicas changes (KAFKA-16540)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, elrOnMinIsrChange: kept, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "2012:0:0", runs: 5153, steps: 134336, shrunkFrom: 9, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, elr: [ 2 ] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 4 → none
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
  - action: ExpireLostSession # 3
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[1, 2] → [1]"
  - action: HandleProduce # 4
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.origins: "{} → {1: [1]}"
  - action: AlterMinInsyncReplicas # 5
    choice: { topic: orders, minInsyncReplicas: 1 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: CommitMetadata # 6
    choice: {}
    changes:
      metadataLog.committed: 4 → 6
  - action: ReadMetadata # 7
    choice: { broker: 1, upTo: newest }
    changes:
      brokers.1.minInsyncReplicas.orders: 2 → 1
      metadata.1.brokers: "[1, 2] → [1]"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      replicas.1/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.1.orders-0: 0 → 1
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false,…"
      followers.1.position: 4 → 6
