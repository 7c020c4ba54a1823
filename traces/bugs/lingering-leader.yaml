# lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out.
# 1. A request removes the leader from the voters. The other voters are slow, and the request times out.
# 2. Then the other voters fetch the record, and it is committed. Nothing makes the leader resign any more.
# 3. It keeps leading without a vote, until another voter is removed or another controller stands for election.
# Fixed: None is known, because no issue reports it. In the model, the leader resigns whenever its removal is committed.
#
# Broken: lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out.
# by 2 steps, and 4 of healing.
# See it happen: quorate replay traces/bugs/lingering-leader.yaml

property: removed-leaders-leave
says: "lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out."
model: kraft
config:
  kraft:
    grain: voters
    controllers: 3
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
    controllerCrashes: 0
    lateAnswers: 0
    controllerTailLosses: 0
    controllerDiskLosses: 0
    failedReplays: 0
    snapshotsDeleted: 0
    controllerStops: 0
    removalTimeouts: 1
    voterChanges: 1
    electionTimeouts: 0
    replicasRemoved: 0
    lateFencings: 0
    registrationsRepeated: 0
    snapshotsLoaded: 0
found: { by: exhaustive, states: 11, depth: 3, shortest: true }
where: { controller: 1, voters: [ 2, 3 ] }
steps:
  # 1
  - action: RemoveVoter
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  # 2
  - action: RemovalTimesOut
    choice: {}
    changes:
      budgets.removalTimeouts: 1 → 0
      controller.hasForgottenRemoval: absent → true
healing:
  # 1
  - action: FetchMetadataLog
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  # 2
  - action: FetchMetadataLog
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  # 3
  - action: FetchMetadataLog
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.1.ends.2: 3 → 4
  # 4
  - action: FetchMetadataLog
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.1.ends.3: 3 → 4
      quorum.{2,3}.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
