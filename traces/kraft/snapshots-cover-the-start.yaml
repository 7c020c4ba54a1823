# Violated: A controller whose log lacks its first records has a snapshot of them. Wrong here: a snapshot is used before it is on disk, and the power fails (KAFKA-15312)
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/snapshots-cover-the-start.yaml

format: quorate-trace/2
property: snapshots-cover-the-start
says: "A controller whose log lacks its first records has a snapshot of them. Wrong here: a snapshot is used before it is on disk, and the power fails (KAFKA-15312)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, snapshotFlush: later,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: random, seed: 1, path: "6:0:0", runs: 65, steps: 250, shrunkFrom: 2, shortest: true }
where: { controller: 1 }
steps:
  - action: CrashController # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: LoseSnapshot # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.lacksSnapshot: absent → true
