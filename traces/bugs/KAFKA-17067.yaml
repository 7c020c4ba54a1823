# KAFKA-17067: A non-voter controller becomes a candidate after it has voted, which is a fatal error.
# 1. Controller 3 becomes a voter. Controller 2 has read this in its log, and controller 3 has not.
# 2. Controller 2 starts an election, and controller 3 votes for it.
# 3. Controller 3 does not learn who has won, and starts an election itself. Its log says that it is not a voter.
# Fixed: After it has voted, such a controller continues to search for a leader, as it did before.
#
# Violated: KAFKA-17067: A non-voter controller becomes a candidate after it has voted, which is a fatal error.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-17067.yaml

format: quorate-trace/2
property: only-voters-stand
says: "KAFKA-17067: A non-voter controller becomes a candidate after it has voted, which is a fatal error."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, preVote: "off", soleVoterFlush: beforeCommit, removedVoter: stands,
    observerElection: stands }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, electionTimeouts: 2 }
found: { by: exhaustive, states: 140, depth: 6, shortest: true }
where: { controller: 3, role: candidate, voters: [ 1, 2 ] }
steps:
  - action: AddVoter # 1
    choice: { voter: 3 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: TimeOutEarly # 3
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
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  − {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.3.role: follower → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: none → 2
      quorum.3.leader: 1 → none
      quorum.3.hasFetched: true → false
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.{epoch,voter}: 1 → 2
      controller.isActive: true → false
      controller.sessions: "[1] → []"
  - action: TimeOutEarly # 5
    choice: { voter: 3 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.3.role: unattached → candidate
      quorum.3.epoch: 2 → 3
      quorum.3.votedFor: 2 → 3
      quorum.3.isEarly: false → true
      quorum.3.votes: "[] → [3]"
