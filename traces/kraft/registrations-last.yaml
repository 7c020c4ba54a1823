# Violated: A running broker keeps its broker epoch, and is not fenced while the controller receives its heartbeats. Wrong here: a running broker that registers again gets a new broker epoch (before KAFKA-16952)
# The trace has 1 step.
# See it happen: quorate replay traces/kraft/registrations-last.yaml

format: quorate-trace/2
property: registrations-last
says: "A running broker keeps its broker epoch, and is not fenced while the controller receives its heartbeats. Wrong here: a running broker that registers again gets a new broker epoch (before KAFKA-16952)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, registeredAgain: newEpoch, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0, registrationsRepeated: 1 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 1, shrunkFrom: 1, shortest: true }
where: { broker: 1, brokerEpoch: 5, before: 1 }
steps:
  - action: RegisterAgain # 1
    choice: { broker: 1 }
    changes:
      budgets.registrationsRepeated: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 5, isFenced: false, isSto…"
      followers.1.registering: none → 5
