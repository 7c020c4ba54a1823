# unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo a change that was already answered.
# 1. The only controller commits a record, and brokers act on it.
# 2. The power fails before the record is on disk.
# 3. The controller comes back without the record.
# Fixed: None is known, because no issue reports it. In the model, the voter writes the record to disk first.
#
# Broken: unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo a change that was already answered.
# by 4 steps.
# See it happen: quorate replay traces/bugs/unflushed-commit.yaml

property: committed-metadata-stays
says: "unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo a change that was already answered."
model: kraft
config:
  kraft:
    grain: voters
    controllers: 1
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
    voterIdentity: directory
    newcomerFlush: always
    snapshotFlush: beforeUse
    missingSnapshot: refusesStart
    failedReplay: stops
    soleVoterFlush: afterCommit
    removedLeader: notCounted
    removedVoter: waits
    observerElection: waits
    lateRemoval: leadsOn
    addVoterAnswer: atAppend
    eligibleLeaderReplicas: "on"
    lastKnownLeader: ifActive
    uncleanElectionSetting: obeyed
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
    fencedFollower: skipped
    failedDirectory: staysOffline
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
    minInsyncReplicasLimit: atMostReplicas
    ineligibleReplicas: refused
    highWatermarkOnIsrChange: tried
    retention: belowHighWatermark
    segmentFlush: withDirectory
    epochRecovery: allEpochs
    outOfRange: goesOn
    highWatermarkBelowLogStart: raised
    uncleanElection: "off"
    replicaAssignment: rackUnaware
    autoCreateTopics: "on"
    removedReplicaFetch: refused
    removedIsrMember: outOfSync
    consumerReads: highWatermark
    consumerValidation: endOffsetForEpoch
    unknownFollower: refreshes
    preferredFollowers: inSync
    offsetReset: latest
    latestOffset: epochStart
    metadataEpoch: compared
    metadataRecovery: rebootstrap
    unavailableLeader: hidden
    epochBump: onePartition
    producerState: kept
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
    topicsDeleted: 1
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
    controllerTailLosses: 1
    controllerDiskLosses: 0
    failedReplays: 0
    snapshotsDeleted: 0
    controllerStops: 0
    removalTimeouts: 0
    voterChanges: 0
    electionTimeouts: 0
    replicasRemoved: 0
    lateFencings: 0
    registrationsRepeated: 0
    snapshotsLoaded: 0
found: { by: exhaustive, states: 14, depth: 5, shortest: true }
where: { offset: 3, epoch: 1, controller: 1 }
steps:
  # 1
  - action: CrashController
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.log: "+ {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
  # 2
  - action: RestartControllerWithoutTail
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 2 → none
      quorum.1.log: "[{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto… → [{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto…"
  # 3
  - action: LeaveEpoch
    choice: { voter: 1 }
    changes:
      quorum.1.role: resigned → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
  # 4
  - action: StandForElection
    choice: { voter: 1 }
    changes:
      quorum.1.role: unattached → leader
      quorum.1.epoch: 2 → 3
      quorum.1.votedFor: none → 1
      quorum.1.leader: none → 1
      quorum.1.log: "− {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…"
      metadataLog.versions: "[{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto… → [{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto…"
      controller.epoch: 1 → 3
      controller.voter: none → 1
      controller.isActive: false → true
