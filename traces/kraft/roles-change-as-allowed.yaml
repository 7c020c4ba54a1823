# Violated: Within a quorum epoch, a controller votes for at most one candidate and knows at most one leader. After it has led, it can only resign. Wrong here: a restarted leader can vote for another one in the epoch that it has led (KAFKA-10661)
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/roles-change-as-allowed.yaml

format: quorate-trace/2
property: roles-change-as-allowed
says: "Within a quorum epoch, a controller votes for at most one candidate and knows at most one leader. After it has led, it can only resign. Wrong here: a restarted leader can vote for another one in the epoch that it has led (KAFKA-10661)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, restartedLeader: unattached,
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
found: { by: random, seed: 1, path: "3:0:0", runs: 38, steps: 76, shrunkFrom: 2, shortest: true }
where: { controller: 1, epoch: 1, leader: null, before: 1 }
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
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
      quorum.1.onDisk: 3 → none
