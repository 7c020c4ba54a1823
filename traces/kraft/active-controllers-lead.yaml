# Violated: The active controller leads the quorum, and has committed a record of its epoch. Wrong here: a restarted quorum leader is the active controller, though it no longer leads (KAFKA-17333)
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/active-controllers-lead.yaml

format: quorate-trace/2
property: active-controllers-lead
says: "The active controller leads the quorum, and has committed a record of its epoch. Wrong here: a restarted quorum leader is the active controller, though it no longer leads (KAFKA-17333)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, restartedController: active,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "3:0:0", runs: 45, steps: 102, shrunkFrom: 2, shortest: true }
where: { controller: 1, epoch: 1, role: resigned }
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
  - action: RestartController # 2
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: none → 1
      controller.isActive: false → true
