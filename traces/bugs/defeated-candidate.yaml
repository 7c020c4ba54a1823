# defeated-candidate: A controller that has lost an election and followed the winner restarts as a candidate, and can then exit or fail to start.
# 1. Two controllers stand in the same epoch. The loser follows the winner, and keeps its own vote on disk.
# 2. The loser restarts. It finds its own vote, so it starts as a candidate. Had it been removed from the voters, it could not start at all.
# 3. Its vote request is invalid, because it has records of that epoch. It exits at a response that names no leader.
# Fixed: In the model, a controller that knows the leader of its epoch restarts as its follower.
#
# Violated: defeated-candidate: A controller that has lost an election and followed the winner restarts as a candidate, and can then exit or fail to start.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/defeated-candidate.yaml

format: quorate-trace/2
property: controllers-do-not-fail
says: "defeated-candidate: A controller that has lost an election and followed the winner restarts as a candidate, and can then exit or fail to start."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: raft, votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: cold
  inFlight: kept
  diskReports: withControl
  prompt: [ control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0 }
found: { by: exhaustive, states: 11111, depth: 11, shortest: true }
where: { controller: 2, failure: invalidVoteRequest }
steps:
  - action: StandForElection # 1
    choice: { voter: 1 }
    changes:
      quorum.1.role: unattached → prospective
      quorum.1.votes: "[] → [1]"
  - action: RequestVote # 2
    choice: { from: 1, to: 2 }
    changes:
      quorum.1.role: prospective → candidate
      quorum.1.epoch: 0 → 1
      quorum.1.votedFor: none → 1
  - action: TimeOutEarly # 3
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.2.role: unattached → prospective
      quorum.2.isEarly: false → true
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 0 → 1
      quorum.2.votedFor: none → 2
  - action: RequestVote # 5
    choice: { from: 1, to: 3 }
    changes:
      quorum.1.role: candidate → leader
      quorum.1.leader: none → 1
      quorum.1.votes: "[1] → []"
      quorum.1.log: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      quorum.3.epoch: 0 → 1
      quorum.3.votedFor: none → 1
      metadataLog.versions: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.epoch: 0 → 1
      controller.voter: none → 1
  - action: RequestVote # 6
    choice: { from: 2, to: 1 }
    changes:
      quorum.2.role: candidate → follower
      quorum.2.leader: none → 1
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
  - action: FetchMetadataLog # 7
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.1.ends: "{} → {2: 0}"
      quorum.2.hasFetched: false → true
      quorum.2.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
  - action: CrashController # 8
    choice: { voter: 2 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.2.isUp: true → false
      quorum.2.role: follower → unattached
      quorum.2.hasFetched: true → false
  - action: RestartController # 9
    choice: { voter: 2 }
    changes:
      quorum.2.isUp: false → true
      quorum.2.role: unattached → candidate
      quorum.2.leader: 1 → none
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 10
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.isUp: true → false
      quorum.2.role: candidate → unattached
      quorum.2.votes: "[2] → []"
      quorum.2.failure: absent → invalidVoteRequest
