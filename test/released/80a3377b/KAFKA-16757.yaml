# KAFKA-16757: The controller fences a running broker that registers again after an upgrade.
# 1. The cluster is upgraded to a metadata version that knows of log directories. So the broker registers again, and the controller fences it as if it had just started.
# Fixed: A process that registers again keeps its state.
#
# Broken: KAFKA-16757: The controller fences a running broker that registers again after an upgrade.
# by 1 step.
# See it happen: quorate replay traces/bugs/KAFKA-16757.yaml

property: registrations-last
says: "KAFKA-16757: The controller fences a running broker that registers again after an upgrade."
model: kraft
config:
  kraft:
    grain: log
    controllers: 3
    spareControllers: 1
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
    registeredAgain: fenced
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
    controllerTailLosses: 1
    controllerDiskLosses: 0
    failedReplays: 0
    snapshotsDeleted: 0
    controllerStops: 0
    removalTimeouts: 0
    voterChanges: 1
    electionTimeouts: 1
    replicasRemoved: 0
    lateFencings: 0
    registrationsRepeated: 1
    snapshotsLoaded: 0
found: { by: exhaustive, states: 2, depth: 2, shortest: true }
where: { broker: 1, brokerEpoch: 3, before: 1 }
steps:
  # 1
  - action: RegisterAgain
    choice: { broker: 1 }
    changes:
      budgets.registrationsRepeated: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 3, isFenced: true, isStop…"
      followers.1.registering: none → 3
