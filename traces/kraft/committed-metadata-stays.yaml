# Violated: Committed metadata is never lost: every later quorum leader has it. Wrong here: controllers vote for a candidate whose log is behind theirs
# The trace has 8 steps.
# See it happen: quorate replay traces/kraft/committed-metadata-stays.yaml

format: quorate-trace/2
property: committed-metadata-stays
says: "Committed metadata is never lost: every later quorum leader has it. Wrong here: controllers vote for a candidate whose log is behind theirs"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, votes: forAnyLog,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: random, seed: 1, path: "509:0:0", runs: 1530, steps: 12276, shrunkFrom: 8, shortest: true }
where: { offset: 4, epoch: 1, controller: 3 }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 3
    choice: { voter: 2, upTo: newest }
    changes:
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 1, startOffset: 0… → none"
      history.deletedTopicIds: "[] → [1]"
      quorum.1.ends.2: 3 → 4
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
  - action: CrashController # 4
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 4, 3: 3} → {}"
      quorum.1.onDisk: none → 4
      quorum.1.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 5
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: StandForElection # 6
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 7
    choice: { from: 3, to: 2 }
    changes:
      quorum.3.role: prospective → candidate
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 1 → 3
      quorum.3.leader: 1 → none
  - action: RequestVote # 8
    choice: { from: 3, to: 2 }
    changes:
      quorum.2.role: prospective → unattached
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 3
      quorum.2.leader: 1 → none
      quorum.2.votes: "[2] → []"
      quorum.3.role: candidate → leader
      quorum.3.leader: none → 3
      quorum.3.votes: "[3] → []"
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "[{offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.epoch: 1 → 2
      controller.voter: none → 3
      controller.sessions: "[1] → []"
