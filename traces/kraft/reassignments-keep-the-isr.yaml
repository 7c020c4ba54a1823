# Violated: When a reassignment ends, all replicas are in sync, or at least as many as before, not counting the replicas that it added. Wrong here: a reassignment to fewer replicas waits for none of them (before KAFKA-15665)
# The trace has 5 steps.
# See it happen: quorate replay traces/kraft/reassignments-keep-the-isr.yaml

format: quorate-trace/2
property: reassignments-keep-the-isr
says: "When a reassignment ends, all replicas are in sync, or at least as many as before, not counting the replicas that it added. Wrong here: a reassignment to fewer replicas waits for none of them (before KAFKA-15665)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces, reassignmentEnds: addedInSync }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0, replicasRemoved: 1 }
found: { by: random, seed: 1, path: "7:0:0", runs: 275, steps: 6745, shrunkFrom: 8, shortest: true }
where: { partition: orders-0, replicas: [ 2, 3 ], isr: [ 3 ], before: [ 1, 3 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
  - action: HandleProduce # 2
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.origins: "{} → {1: [1]}"
  - action: ShrinkIsrOfSlowFollower # 3
    choice: { leader: 1, follower: 2, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 3]}"
      budgets.slowFollowers: 1 → 0
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  - action: HandleAlterPartition # 4
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  - action: RemoveReplica # 5
    choice: { partition: orders-0, broker: 1 }
    changes:
      budgets.replicasRemoved: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2, 1, 3], [2, 3]], added: []}"
      metadataLog.versions: "+ {offset: 8, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
