# Violated: No message and no restart ends a controller with an exception. Wrong here: a leader rejects the late acknowledgement of a voter that it has removed
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/controllers-do-not-fail.yaml

format: quorate-trace/2
property: controllers-do-not-fail
says: "No message and no restart ends a controller with an exception. Wrong here: a leader rejects the late acknowledgement of a voter that it has removed"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, soleVoterFlush: beforeCommit,
    removedVoter: stands, lateRemoval: resigns, lastOtherVoter: checked, lateAcknowledgement: fails,
    removedLastLeader: skipped, elrAfterReassignment: onlyReplicas, lastLeaderOnMinIsrChange: cleared,
    knownChange: keepsPending, isrAnswers: afterMetadata, replicaDirectories: tracked, secondReassignment: replaces,
    endAtElection: noticed }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    lateAnswers: 1, controllerTailLosses: 0, electionTimeouts: 0, freeReassignments: 0, memberChanges: 0,
    secondBrokers: 0 }
found: { by: random, seed: 1, path: "9:0:0", runs: 78, steps: 580, shrunkFrom: 2, shortest: true }
where: { controller: 1, failure: lateAcknowledgement }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: AcknowledgeLeaderLate # 2
    choice: { voter: 2 }
    changes:
      budgets.lateAnswers: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      quorum.1.failure: absent → lateAcknowledgement
      controller.voter: 1 → none
      controller.isActive: true → false
