# Violated: Only a voter runs for election, and it holds votes only while doing so. Wrong here: a non-voter runs for election after it has voted (KAFKA-17067)
# The trace has 5 steps.
# See it happen: quorate replay traces/kraft/only-voters-stand.yaml

format: quorate-trace/2
property: only-voters-stand
says: "Only a voter runs for election, and it holds votes only while doing so. Wrong here: a non-voter runs for election after it has voted (KAFKA-17067)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, preVote: "off", preVoteAfterResignation: granted,
    soleVoterFlush: beforeCommit, removedVoter: stands, observerElection: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, electionTimeouts: 2 }
found: { by: random, seed: 1, path: "39:0:0", runs: 540, steps: 6231, shrunkFrom: 6, shortest: true }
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
