# Violated: A leader commits no record without all members of the controller's ISR, and all eligible leader replicas. Wrong here: a leader applies an AlterPartition response before it learns of a larger min.insync.replicas
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/leaders-wait-for-eligible-replicas.yaml

format: quorate-trace/2
property: leaders-wait-for-eligible-replicas
says: "A leader commits no record without all members of the controller's ISR, and all eligible leader replicas. Wrong here: a leader applies an AlterPartition response before it learns of a larger min.insync.replicas"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: random, seed: 1, path: "8:0:0", runs: 234, steps: 2801, shrunkFrom: 7, shortest: true }
where: { partition: orders-0, leader: 1, waitsFor: [ 1 ], missing: 2, isr: [ 1 ], elr: [ 2 ] }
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
  - action: AlterMinInsyncReplicas # 2
    choice: { topic: orders, minInsyncReplicas: 2 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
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
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: CommitMetadata # 5
    choice: {}
    changes:
      metadataLog.committed: 4 → 6
  - action: HandleAlterPartitionResponse # 6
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
