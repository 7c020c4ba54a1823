# Violated: Every majority of the voters shares a controller with every majority of the last committed voters. Wrong here: the voters change again before the last change is committed
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/majorities-of-voters-overlap.yaml

format: quorate-trace/2
property: majorities-of-voters-overlap
says: "Every majority of the voters shares a controller with every majority of the last committed voters. Wrong here: the voters change again before the last change is committed"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, preVoteAfterResignation: granted, voterChange: atOnce, soleVoterFlush: beforeCommit,
    removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas, knownChange: keepsPending,
    isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 2, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 13, steps: 74, shrunkFrom: 2, shortest: true }
where: { committed: [ 1, 2, 3 ], voters: [ 3 ] }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 2 → 1
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: RemoveVoter # 2
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
