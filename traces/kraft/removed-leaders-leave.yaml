# Violated: Once the cluster settles, the quorum leader is one of the voters. Wrong here: a leader whose removal is committed late keeps leading
# The trace has 2 steps, and 4 after faults stop.
# See it happen: quorate replay traces/kraft/removed-leaders-leave.yaml

format: quorate-trace/2
property: removed-leaders-leave
says: "Once the cluster settles, the quorum leader is one of the voters. Wrong here: a leader whose removal is committed late keeps leading"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, soleVoterFlush: beforeCommit,
    removedVoter: stands, elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, removalTimeouts: 1, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "9:0:0", runs: 92, steps: 505, shrunkFrom: 6 }
where: { controller: 1, voters: [ 2, 3 ] }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: RemovalTimesOut # 2
    choice: {}
    changes:
      budgets.removalTimeouts: 1 → 0
      controller.hasForgottenRemoval: absent → true
healing:
  - action: FetchMetadataLog # 1
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 3
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.1.ends.2: 3 → 4
  - action: FetchMetadataLog # 4
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.1.ends.3: 3 → 4
      quorum.{2,3}.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
