# Violated: Once the cluster settles, every quorum leader reaches a majority of the voters. Wrong here: an isolated leader keeps leading (KAFKA-15489)
# The trace has 2 steps, and 7 after faults stop.
# See it happen: quorate replay traces/kraft/quorum-leaders-have-a-majority.yaml

format: quorate-trace/2
property: quorum-leaders-have-a-majority
says: "Once the cluster settles, every quorum leader reaches a majority of the voters. Wrong here: an isolated leader keeps leading (KAFKA-15489)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, checkQuorum: "off",
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  cutLinks: stay
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 61, depth: 3, shortest: true }
where: { controller: 1, epoch: 1, reached: [ 1 ] }
steps:
  - action: CutLink # 1
    choice: { from: controller1, to: controller3, inFlight: kept }
    changes:
      links.controller1>controller3: true → false
      budgets.cuts: 2 → 1
  - action: CutLink # 2
    choice: { from: controller2, to: controller1, inFlight: kept }
    changes:
      links.controller2>controller1: true → false
      budgets.cuts: 1 → 0
healing:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: StandForElection # 2
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 3
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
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
      controller.{epoch,voter}: 1 → 2
      controller.isActive: true → false
      controller.sessions: "[1] → []"
  - action: AnnounceLeader # 5
    choice: { from: 2, to: 3 }
    changes:
      quorum.3.role: unattached → follower
      quorum.3.leader: none → 2
  - action: FetchMetadataLog # 6
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.2.ends: "{} → {3: 3}"
      quorum.3.hasFetched: false → true
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 7
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.2.ends.3: 3 → 4
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      controller.isActive: false → true
      controller.sessions: "[] → [1]"
      followers.1.position: 3 → 4
