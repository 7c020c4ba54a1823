# removed-controller: A controller whose removal from the voters is not yet committed does not stand for election, although the other voters need it.
# 1. There are two voters. One of them is the leader. It appends a record that removes itself, and crashes.
# 2. The leader returns. The other voter needs its vote, and does not get it, because the other voter lacks that record.
# 3. The removed controller does not stand for election, because its log says that it is not a voter. So there is no active controller any more.
# Fixed: None is known, because no issue reports it. In the model, a removed controller can stand for election until its removal is committed.
#
# Broken: removed-controller: A controller whose removal from the voters is not yet committed does not stand for election, although the other voters need it.
# by 2 steps, and 4 of healing.
# See it happen: quorate replay traces/bugs/removed-controller.yaml

property: cluster-heals
says: "removed-controller: A controller whose removal from the voters is not yet committed does not stand for election, although the other voters need it."
model: kraft
config:
  kraft:
    grain: voters
    controllers: 2
    spareControllers: 0
    preVote: "on"
    preVoteAfterResignation: refused
    votes: forGoodLogs
    restartedLeader: resigned
    electionState: onDisk
    olderRecords: afterOwn
    controllerClaim: whenCommitted
    restartedController: inactive
    checkQuorum: "on"
    laterRecords: refused
    voterChange: oneAtATime
    newcomerFlush: always
    soleVoterFlush: afterCommit
    removedLeader: notCounted
    removedVoter: waits
    observerElection: waits
    lateRemoval: leadsOn
    addVoterAnswer: atAppend
    eligibleLeaderReplicas: "on"
    lastKnownLeader: ifActive
    elrAfterReassignment: unchanged
    elrOnMinIsrChange: cleared
    uncleanStop: noticed
    returnBeforeFencing: cleanedUp
    registeredAgain: amended
    isrEligibility: checked
    isrMemberEpochs: compared
    followerReadings: once
    isrShrinkEpoch: kept
    newIsr: active
    failoverSessions: unfenced
    expiredSessions: oneByOne
    unfencing: atRegistration
    shutdownOffset: kept
    answers: whenCommitted
    knownChange: dropsPending
    olderChange: skipped
    isrAnswers: atOnce
    createdAndDeleted: ignored
    snapshotLoad: replaces
    clearedTopics: existing
    strayReplicas: deletedFirst
    secondReassignment: keepsAdding
    reassignmentEnds: isrKept
    removedReplicas: stopped
  kafka:
    brokers: 1
    spareBrokers: 0
    clients: 1
    topics:
      orders:
        partitions: 1
        replicationFactor: 1
        minInsyncReplicas: 1
        startIndex: 0
        exists: true
    producer: givesUp
    acks:
      - all
      - "1"
      - "0"
    produceRequests: 1
    consumer: idle
    consumerReplica: leader
    truncation: fetch
    becomeFollower: eachEpoch
    divergingFetch: ignored
    divergingResponse: truncates
    lateTruncation: dropped
    fetchResponseEpoch: compared
    epochStart: onElection
    emptyEpochs: cut
    highWatermark: maximalIsr
    highWatermarkBelowMinIsr: waits
    followerPositions: kept
    isrExpansion: leaderEpochStart
    minInsyncReplicasCheck: "on"
    ineligibleReplicas: refused
    highWatermarkOnIsrChange: tried
    retention: belowHighWatermark
    epochRecovery: allEpochs
    outOfRange: goesOn
    highWatermarkBelowLogStart: raised
    uncleanElection: "off"
    replicaAssignment: rackUnaware
    removedReplicaFetch: refused
    removedIsrMember: outOfSync
    consumerReads: highWatermark
    consumerValidation: endOffsetForEpoch
    latestOffset: epochStart
    metadataEpoch: compared
    duplicateSequence: acknowledged
  start: settled
  inFlight: kept
  cutLinks: heal
  prompt:
    - clients
    - control
    - checkpoints
  budgets:
    sessionExpiries: 0
    authenticationFailures: 0
    failedLogCreations: 0
    failedRenewals: 0
    failedResignations: 0
    failedEvents: 0
    cuts: 0
    brokerCrashes: 0
    controlledShutdowns: 0
    lostTails: 0
    lostDisks: 0
    diskFailures: 0
    slowFollowers: 0
    records: 0
    retentions: 0
    recordDeletions: 0
    offsetLookups: 0
    topicsCreated: 0
    missingTopicsCreated: 0
    topicsDeleted: 0
    topicsExpanded: 0
    configsAltered: 0
    preferredElections: 0
    uncleanElections: 0
    reassignments: 0
    brokersAdded: 0
    brokersRemoved: 0
    controllerFailovers: 0
    controllerCrashes: 1
    lateAnswers: 0
    controllerTailLosses: 0
    controllerDiskLosses: 0
    failedReplays: 0
    snapshotsDeleted: 0
    controllerStops: 0
    removalTimeouts: 0
    voterChanges: 1
    electionTimeouts: 0
    replicasRemoved: 0
    lateFencings: 0
    registrationsRepeated: 0
    snapshotsLoaded: 0
found: { by: exhaustive, states: 15, depth: 3, shortest: true }
where: { what: no active controller }
steps:
  # 1
  - action: RemoveVoter
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  # 2
  - action: CrashController
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
healing:
  # 1
  - action: StandForElection
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  # 2
  - action: RestartController
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
  # 3
  - action: RequestVote
    choice: { from: 2, to: 1 }
    changes:
      quorum.2.role: prospective → unattached
      quorum.2.votes: "[2] → []"
  # 4
  - action: LeaveEpoch
    choice: { voter: 1 }
    changes:
      quorum.1.role: resigned → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
