# Violated: The quorum leader has the snapshot at the start of its log, and has skipped no record after it
# by 16 steps.
# See it happen: x

property: quorum-leaders-have-all-metadata
says: The quorum leader has the snapshot at the start of its log, and has skipped no record after it
model: kraft
baseline: defaults-2026
config:
  kraft:
    {
      grain: voters,
      spareControllers: 0,
      preVoteAfterResignation: granted,
      failedReplay: skips,
      soleVoterFlush: beforeCommit,
      removedVoter: stands,
      lateRemoval: resigns,
      lastOtherVoter: checked,
      removedLastLeader: skipped,
      elrAfterReassignment: onlyReplicas,
      lastLeaderOnMinIsrChange: cleared,
      knownChange: keepsPending,
      isrAnswers: afterMetadata,
      replicaDirectories: tracked,
      secondReassignment: replaces,
      endAtElection: noticed,
    }
  kafka:
    {
      brokers: 1,
      topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
      consumer: idle,
      lowerMinIsr: atNextChange,
    }
  start: cold
  inFlight: kept
  diskReports: withControl
  prompt: [clients, control, checkpoints]
  budgets:
    {
      sessionExpiries: 0,
      cuts: 0,
      brokerCrashes: 0,
      slowFollowers: 0,
      records: 0,
      topicsCreated: 0,
      topicsDeleted: 0,
      configsAltered: 0,
      preferredElections: 0,
      controllerFailovers: 0,
      controllerCrashes: 2,
      controllerTailLosses: 0,
      failedReplays: 1,
      controllerStops: 1,
      voterChanges: 0,
      electionTimeouts: 3,
      freeReassignments: 0,
      memberChanges: 0,
      secondBrokers: 0,
    }
found: { by: random, seed: 4, path: "1:0:0", runs: 2, steps: 62, shrunkFrom: 16, searchedTo: 0 }
where: { controller: 2, lacks: a committed record }
steps:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: unattached → prospective
      quorum.2.votes: "[] → [2]"
  - action: TimeOutEarly # 2
    choice: { voter: 3 }
    changes:
      budgets.electionTimeouts: 3 → 2
      quorum.3.role: unattached → prospective
      quorum.3.isEarly: false → true
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 3
    choice: { from: 3, to: 1 }
    changes:
      quorum.3.role: prospective → candidate
      quorum.3.epoch: 0 → 1
      quorum.3.votedFor: none → 3
  - action: TimeOutEarly # 4
    choice: { voter: 1 }
    changes:
      budgets.electionTimeouts: 2 → 1
      quorum.1.role: unattached → prospective
      quorum.1.isEarly: false → true
      quorum.1.votes: "[] → [1]"
  - action: RequestVote # 5
    choice: { from: 3, to: 1 }
    changes:
      quorum.1.role: prospective → unattached
      quorum.1.epoch: 0 → 1
      quorum.1.votedFor: none → 3
      quorum.{1,3}.isEarly: true → false
      quorum.1.votes: "[1] → []"
      quorum.3.role: candidate → leader
      quorum.3.leader: none → 3
      quorum.3.votes: "[3] → []"
      quorum.3.log: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      metadataLog.versions: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.epoch: 0 → 1
      controller.voter: none → 3
  - action: AnnounceLeader # 6
    choice: { from: 3, to: 2 }
    changes:
      quorum.2.role: prospective → follower
      quorum.2.epoch: 0 → 1
      quorum.2.leader: none → 3
      quorum.2.votes: "[2] → []"
  - action: TimeOutEarly # 7
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.2.role: follower → prospective
      quorum.2.isEarly: false → true
      quorum.2.votes: "[] → [2]"
  - action: AnnounceLeader # 8
    choice: { from: 3, to: 2 }
    changes:
      quorum.2.role: prospective → follower
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
  - action: FetchMetadataLog # 9
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.hasFetched: false → true
      quorum.2.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      quorum.3.ends: "{} → {2: 0}"
  - action: FetchMetadataLog # 10
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      quorum.3.ends.2: 0 → 1
      metadataLog.versions: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      metadataLog.committed: 0 → 1
      controller.isActive: false → true
  - action: FailToApplyRecord # 11
    choice: { voter: 2 }
    changes:
      budgets.failedReplays: 1 → 0
      quorum.2.hasSkippedRecord: absent → true
  - action: StopLeading # 12
    choice: { voter: 3 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.2.hasFetched: true → false
      quorum.3.role: leader → resigned
      quorum.3.ends: "{2: 1} → {}"
      quorum.3.told: "[] → [2]"
      quorum.3.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.voter: 3 → none
      controller.isActive: true → false
  - action: StandForElection # 13
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 14
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 3 → none
  - action: LeaveEpoch # 15
    choice: { voter: 3 }
    changes:
      quorum.3.role: resigned → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 3 → none
      quorum.3.leader: 3 → none
      quorum.3.told: "[2] → []"
  - action: RequestVote # 16
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      quorum.3.votedFor: none → 2
      metadataLog.versions: "+ {offset: 2, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.epoch: 1 → 2
      controller.voter: none → 2
