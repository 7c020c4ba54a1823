# KAFKA-18723: A deposed quorum leader responds to an old fetch with records of the next epoch, and the follower appends them before it knows that epoch.
# 1. Another controller is elected leader, and the old leader fetches from it.
# 2. The old leader still has to respond to an earlier fetch. It fills the response from its current log.
# 3. The follower does not know the new epoch yet, but appends a record of that epoch.
# Fixed: Followers do not append records of a later epoch than their own.
#
# Violated: KAFKA-18723: A deposed quorum leader responds to an old fetch with records of the next epoch, and the follower appends them before it knows that epoch.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18723.yaml

format: quorate-trace/2
property: metadata-has-no-later-epoch
says: "KAFKA-18723: A deposed quorum leader responds to an old fetch with records of the next epoch, and the follower appends them before it knows that epoch."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: raft, preVote: "off", laterRecords: appended }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    lateAnswers: 1, controllerTailLosses: 0, voterChanges: 0 }
found: { by: exhaustive, states: 37, depth: 6, shortest: true }
where: { controller: 3, epoch: 1, offset: 4, ofEpoch: 2 }
steps:
  - action: TimeOutEarly # 1
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 1 → 0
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
  - action: FetchMetadataLog # 4
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.hasFetched: false → true
      quorum.1.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.ends: "{} → {1: 3}"
  - action: AnswerFetchLate # 5
    choice: { from: 1, to: 3 }
    changes:
      budgets.lateAnswers: 1 → 0
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
