# Violated: Metadata is committed only when no voter that lacks it can win an election. Wrong here: a leader commits records of an older epoch because a majority has them
# The trace has 9 steps.
# See it happen: quorate replay traces/kraft/commits-bind-elections.yaml

format: quorate-trace/2
property: commits-bind-elections
says: "Metadata is committed only when no voter that lacks it can win an election. Wrong here: a leader commits records of an older epoch because a majority has them"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVote: "off", preVoteAfterResignation: granted, olderRecords: atOnce,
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
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 2, freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: exhaustive, states: 3154, depth: 10, shortest: true }
where: { offset: 4, controller: 2, supporters: [ 2, 3 ] }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: TimeOutEarly # 2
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
  - action: RequestVote # 3
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.role: leader → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.2.refusals: "[] → [1]"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
      quorum.2.refusals: "[1] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: follower → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: none → 2
      quorum.3.leader: 1 → none
      quorum.3.hasFetched: true → false
      metadataLog.versions.1.metadata.topics.orders: "absent → {topicId: 1, minInsyncReplicas: 1}"
      metadataLog.versions.1.metadata.partitions.orders-0: "absent → {replicas: [1], adding: [], removing: [], isr: [1], elr: [], lastLead…"
      metadataLog.versions.1.epoch: 1 → 2
      controller.epoch: 1 → 2
      controller.voter: none → 2
      controller.sessions: "[1] → []"
  - action: TimeOutEarly # 5
    choice: { voter: 1 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.1.role: unattached → candidate
      quorum.1.epoch: 2 → 3
      quorum.1.votedFor: none → 1
      quorum.1.isEarly: false → true
      quorum.1.votes: "[] → [1]"
  - action: RequestVote # 6
    choice: { from: 1, to: 3 }
    changes:
      quorum.1.role: candidate → leader
      quorum.1.leader: none → 1
      quorum.1.isEarly: true → false
      quorum.1.votes: "[1] → []"
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  − {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.2.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.3.epoch: 2 → 3
      quorum.3.votedFor: 2 → 1
      metadataLog.versions: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.epoch: 2 → 3
      controller.voter: 2 → 1
  - action: AnnounceLeader # 7
    choice: { from: 1, to: 3 }
    changes:
      quorum.3.role: unattached → follower
      quorum.3.leader: none → 1
  - action: FetchMetadataLog # 8
    choice: { voter: 3, upTo: next }
    changes:
      quorum.1.ends: "{} → {3: 3}"
      quorum.3.hasFetched: false → true
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 9
    choice: { voter: 3, upTo: newest }
    changes:
      history.deletedTopicIds: "[] → [1]"
      quorum.1.ends.3: 3 → 4
      quorum.3.log: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
