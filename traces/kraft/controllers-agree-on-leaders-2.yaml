# Violated: Two controllers never know different leaders for the same quorum epoch. Wrong here: a controller does not store its vote, and votes for two candidates
# The trace has 8 steps.
# See it happen: quorate replay traces/kraft/controllers-agree-on-leaders-2.yaml

format: quorate-trace/2
property: controllers-agree-on-leaders
says: "Two controllers never know different leaders for the same quorum epoch. Wrong here: a controller does not store its vote, and votes for two candidates"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, votes: twice,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, lastOtherVoter: checked,
    removedLastLeader: skipped, elrAfterReassignment: onlyReplicas, lastLeaderOnMinIsrChange: cleared,
    knownChange: keepsPending, isrAnswers: afterMetadata, replicaDirectories: tracked, secondReassignment: replaces,
    endAtElection: noticed }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 2, freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: exhaustive, states: 1481, depth: 9, shortest: true }
where: { epoch: 2, leader: 3, other: 2 }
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
  - action: StandForElection # 2
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: RestartController # 3
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
  - action: RequestVote # 4
    choice: { from: 2, to: 1 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: TimeOutEarly # 5
    choice: { voter: 3 }
    changes:
      budgets.electionTimeouts: 2 → 1
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.isEarly: false → true
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 6
    choice: { from: 3, to: 1 }
    changes:
      quorum.3.role: prospective → candidate
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: none → 3
      quorum.3.leader: 1 → none
  - action: RequestVote # 7
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.role: resigned → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 2
      controller.sessions: "[1] → []"
  - action: RequestVote # 8
    choice: { from: 3, to: 1 }
    changes:
      quorum.2.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.3.role: candidate → leader
      quorum.3.leader: none → 3
      quorum.3.isEarly: true → false
      quorum.3.votes: "[3] → []"
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: 2 → 3
