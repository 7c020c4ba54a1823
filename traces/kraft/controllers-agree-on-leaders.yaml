# Violated: Two controllers never know different leaders for the same quorum epoch. Wrong here: a restarted leader votes for another one in the epoch that it has led (KAFKA-10661)
# The trace has 7 steps.
# See it happen: quorate replay traces/kraft/controllers-agree-on-leaders.yaml

format: quorate-trace/2
property: controllers-agree-on-leaders
says: "Two controllers never know different leaders for the same quorum epoch. Wrong here: a restarted leader votes for another one in the epoch that it has led (KAFKA-10661)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVote: "off", preVoteAfterResignation: granted,
    restartedLeader: unattached, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, voterChanges: 0,
    electionTimeouts: 2 }
found: { by: exhaustive, states: 2398, depth: 8, shortest: true }
where: { epoch: 2, leader: 3, other: 2 }
steps:
  - action: TimeOutEarly # 1
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 2 → 1
      quorum.2.role: follower → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: 1 → 2
      quorum.2.leader: 1 → none
      quorum.2.hasFetched: true → false
      quorum.2.isEarly: false → true
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 2
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.role: leader → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → 2
      quorum.1.leader: 1 → none
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.{epoch,voter}: 1 → 2
      controller.isActive: true → false
      controller.sessions: "[1] → []"
  - action: AnnounceLeader # 3
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.role: unattached → follower
      quorum.1.leader: none → 2
  - action: CrashController # 4
    choice: { voter: 2 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.2.isUp: true → false
      quorum.2.role: leader → unattached
      quorum.2.onDisk: none → 3
      quorum.2.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 2 → none
  - action: StandForElection # 5
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → candidate
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: none → 3
      quorum.3.leader: 1 → none
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RestartControllerWithoutTail # 6
    choice: { voter: 2 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.2.isUp: false → true
      quorum.2.votedFor: 2 → none
      quorum.2.leader: 2 → none
      quorum.2.onDisk: 3 → none
      quorum.2.log: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
  - action: RequestVote # 7
    choice: { from: 3, to: 2 }
    changes:
      quorum.2.votedFor: none → 3
      quorum.3.role: candidate → leader
      quorum.3.leader: none → 3
      quorum.3.votes: "[3] → []"
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: none → 3
