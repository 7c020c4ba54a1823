# Violated: The quorum leader has the snapshot at the start of its log, and has skipped no record after it. Wrong here: a standby controller skips a record that it cannot apply (KAFKA-14275)
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/quorum-leaders-have-all-metadata.yaml

format: quorate-trace/2
property: quorum-leaders-have-all-metadata
says: "The quorum leader has the snapshot at the start of its log, and has skipped no record after it. Wrong here: a standby controller skips a record that it cannot apply (KAFKA-14275)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, failedReplay: skips,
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
    failedReplays: 1, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "46:0:0", runs: 184, steps: 839, shrunkFrom: 12, shortest: true }
where: { controller: 2, lacks: a committed record }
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
  - action: FailToApplyRecord # 2
    choice: { voter: 2 }
    changes:
      budgets.failedReplays: 1 → 0
      quorum.2.hasSkippedRecord: absent → true
  - action: StandForElection # 3
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: StandForElection # 4
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 5
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: RequestVote # 6
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: prospective → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 1 → 2
      quorum.3.leader: 1 → none
      quorum.3.votes: "[3] → []"
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 2
      controller.sessions: "[1] → []"
