# Broken: A running broker keeps its broker epoch, and is not fenced while the controller receives its heartbeats. Wrong here: a running broker that registers again gets a new broker epoch (before KAFKA-16952)
# by 1 step.
# See it happen: quorate replay traces/kraft/registrations-last.yaml

property: registrations-last
says: "A running broker keeps its broker epoch, and is not fenced while the controller receives its heartbeats. Wrong here: a running broker that registers again gets a new broker epoch (before KAFKA-16952)"
model: kraft
config:
  kraft:
    grain: log
    controllers: 3
    spareControllers: 1
    preVote: "on"
    preVoteAfterResignation: granted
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
    snapshotFlush: beforeUse
    soleVoterFlush: beforeCommit
    removedLeader: notCounted
    removedVoter: stands
    observerElection: waits
    lateRemoval: resigns
    addVoterAnswer: atAppend
    eligibleLeaderReplicas: "on"
    lastKnownLeader: ifActive
    uncleanElectionSetting: obeyed
    elrAfterReassignment: onlyReplicas
    elrOnMinIsrChange: cleared
    uncleanStop: noticed
    returnBeforeFencing: cleanedUp
    registeredAgain: newEpoch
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
    knownChange: keepsPending
    olderChange: skipped
    isrAnswers: afterMetadata
    createdAndDeleted: ignored
    snapshotLoad: replaces
    clearedTopics: existing
    strayReplicas: deletedFirst
    secondReassignment: replaces
    reassignmentEnds: isrKept
    removedReplicas: stopped
  kafka:
    brokers: 2
    spareBrokers: 0
    clients: 1
    topics:
      orders:
        partitions: 1
        replicationFactor: 1
        minInsyncReplicas: 1
        startIndex: 1
        exists: true
    producer: givesUp
    acks:
      - all
      - "1"
      - "0"
    produceRequests: 1
    consumer: reads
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
    autoCreateTopics: "on"
    removedReplicaFetch: refused
    removedIsrMember: outOfSync
    consumerReads: highWatermark
    consumerValidation: endOffsetForEpoch
    offsetReset: latest
    latestOffset: epochStart
    metadataEpoch: compared
    epochBump: onePartition
    producerState: kept
    duplicateSequence: acknowledged
  start: settled
  inFlight: kept
  cutLinks: heal
  prompt:
    - checkpoints
  budgets:
    sessionExpiries: 0
    authenticationFailures: 0
    failedRenewals: 0
    failedResignations: 0
    cuts: 0
    brokerCrashes: 0
    controlledShutdowns: 0
    lostTails: 0
    lostDisks: 0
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
    controllerCrashes: 0
    lateAnswers: 0
    controllerTailLosses: 0
    controllerStops: 0
    removalTimeouts: 0
    voterChanges: 0
    electionTimeouts: 0
    replicasRemoved: 0
    lateFencings: 0
    registrationsRepeated: 1
    snapshotsLoaded: 0
found:
  by: random
  seed: 1
  path: "0:0:0"
  runs: 1
  steps: 1
  shrunkFrom: 1
  shortest: true
where: { broker: 1, brokerEpoch: 5, before: 1 }
steps:
  # 1
  - action: RegisterAgain
    choice: { broker: 1 }
    changes:
      budgets.registrationsRepeated: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 5, isFenced: false, isSto…"
      followers.1.registering: none → 5
