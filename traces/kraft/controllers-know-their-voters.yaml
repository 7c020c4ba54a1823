# Violated: Every running controller acts on the voters that its own log lists. Wrong here: a controller does not read a change of the voters at an offset that it has truncated before
# The trace has 12 steps.
# See it happen: quorate replay traces/kraft/controllers-know-their-voters.yaml

format: quorate-trace/2
property: controllers-know-their-voters
says: "Every running controller acts on the voters that its own log lists. Wrong here: a controller does not read a change of the voters at an offset that it has truncated before"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, soleVoterFlush: beforeCommit,
    removedVoter: stands, lateRemoval: resigns, lastOtherVoter: checked, votersAfterTruncation: skipped,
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
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, controllerStops: 1,
    electionTimeouts: 0, freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: exhaustive, states: 49405, depth: 13, shortest: true }
where: { controller: 1, voters: [ 1, 2, 3 ], logged: [ 2, 3 ] }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CreateTopic # 2
    choice: { topic: orders, startIndex: 0 }
    changes:
      counters.topicIds: 1 → 2
      budgets.topicsCreated: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: StopLeading # 3
    choice: { voter: 1 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.told: "[] → [2, 3]"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      quorum.{2,3}.hasFetched: true → false
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 4
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 5
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: RequestVote # 6
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: follower → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 1 → 2
      quorum.3.leader: 1 → none
      metadataLog.versions: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.epoch: 1 → 2
      controller.voter: none → 2
      controller.sessions: "[1] → []"
  - action: AnnounceLeader # 7
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.role: resigned → follower
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → 2
      quorum.1.told: "[2, 3] → []"
  - action: FetchMetadataLog # 8
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.hasFetched: false → true
      quorum.1.log: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
  - action: FetchMetadataLog # 9
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.ends: "{} → {1: 3}"
      quorum.2.catchUpAt: "absent → {1: 4}"
  - action: FetchMetadataLog # 10
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.ends.1: 3 → 4
      quorum.2.catchUpAt.1: 4 → 0
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      controller.isActive: false → true
      controller.sessions: "[] → [1]"
      followers.1.position: 3 → 4
  - action: RemoveVoter # 11
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 12
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
