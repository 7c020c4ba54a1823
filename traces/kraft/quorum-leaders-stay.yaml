# Violated: A quorum leader that reaches a majority of the voters does not resign, unless it was removed from them. Wrong here: a controller that joins the voters waits for a response that needs its own fetch (KAFKA-19400)
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/quorum-leaders-stay.yaml

format: quorate-trace/2
property: quorum-leaders-stay
says: "A quorum leader that reaches a majority of the voters does not resign, unless it was removed from them. Wrong here: a controller that joins the voters waits for a response that needs its own fetch (KAFKA-19400)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 1, preVoteAfterResignation: granted, soleVoterFlush: beforeCommit,
    removedVoter: stands, lateRemoval: resigns, addVoterAnswer: atCommit, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 8, steps: 14, shrunkFrom: 2, shortest: true }
where: { controller: 1, epoch: 1, reaches: [ 1, 2 ] }
steps:
  - action: AddVoter # 1
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      quorum.2.joining: none → 4
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: ResignWithoutMajority # 2
    choice: { voter: 1 }
    changes:
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3} → {}"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
