# Violated: A controller grants no vote and no pre-vote to a candidate of an earlier epoch. Wrong here: a controller votes for a candidate of an epoch that it has left
# The trace has 11 steps.
# See it happen: quorate replay traces/kraft/votes-stay-in-their-epoch.yaml

format: quorate-trace/2
property: votes-stay-in-their-epoch
says: "A controller grants no vote and no pre-vote to a candidate of an earlier epoch. Wrong here: a controller votes for a candidate of an epoch that it has left"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVote: "off", preVoteAfterResignation: granted, votes: forAnyEpoch,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, lastOtherVoter: checked,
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
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 2, freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: exhaustive, states: 24321, depth: 12, shortest: true }
where: { controller: 2, epoch: 4, candidate: 3, other: 3 }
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
    choice: { from: 2, to: 3 }
    changes:
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: follower → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: none → 2
      quorum.3.leader: 1 → none
      quorum.3.hasFetched: true → false
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.{epoch,voter}: 1 → 2
      controller.isActive: true → false
      controller.sessions: "[1] → []"
  - action: AnnounceLeader # 3
    choice: { from: 2, to: 3 }
    changes:
      quorum.3.role: unattached → follower
      quorum.3.leader: none → 2
  - action: FetchMetadataLog # 4
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.2.ends: "{} → {3: 3}"
      quorum.2.catchUpAt: "absent → {3: 4}"
      quorum.3.hasFetched: false → true
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 5
    choice: { voter: 2 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.2.isUp: true → false
      quorum.2.role: leader → unattached
      quorum.2.ends: "{3: 3} → {}"
      quorum.2.onDisk: none → 3
      quorum.2.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.2.catchUpAt: "{3: 4} → absent"
      controller.voter: 2 → none
  - action: RestartController # 6
    choice: { voter: 2 }
    changes:
      quorum.2.isUp: false → true
      quorum.2.role: unattached → resigned
      quorum.2.onDisk: 3 → none
  - action: StandForElection # 7
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → candidate
      quorum.3.epoch: 2 → 3
      quorum.3.votedFor: 2 → 3
      quorum.3.leader: 2 → none
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: AnnounceLeader # 8
    choice: { from: 1, to: 3 }
    changes:
      quorum.1.role: leader → unattached
      quorum.1.epoch: 1 → 3
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
  - action: TimeOutEarly # 9
    choice: { voter: 1 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.1.role: unattached → candidate
      quorum.1.epoch: 3 → 4
      quorum.1.votedFor: none → 1
      quorum.1.isEarly: false → true
      quorum.1.votes: "[] → [1]"
  - action: RequestVote # 10
    choice: { from: 1, to: 2 }
    changes:
      quorum.1.refusals: "[] → [2]"
      quorum.2.role: resigned → unattached
      quorum.2.epoch: 2 → 4
      quorum.2.votedFor: 2 → none
      quorum.2.leader: 2 → none
  - action: RequestVote # 11
    choice: { from: 3, to: 2 }
    changes:
      quorum.2.votedFor: none → 3
      quorum.3.role: candidate → leader
      quorum.3.leader: none → 3
      quorum.3.votes: "[3] → []"
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  − {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 2 → 3
      controller.voter: none → 3
