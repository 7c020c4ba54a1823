# KAFKA-13461: After a failed authentication with ZooKeeper the controller resigns, but /controller still names it, so no broker is the controller.
# 1. The controller connects to ZooKeeper again. Its login configuration has no section for ZooKeeper, so the client library reports a failed authentication, and the server accepts the connection all the same.
# 2. The controller prepares for a new session and resigns. But the old session is still good, and keeps /controller.
# 3. The broker finds its own id there and takes the election for settled. No broker acts as the controller.
# Fixed: A broker starts a new session after such a failure only if the old connection is gone.
#
# Broken: KAFKA-13461: After a failed authentication with ZooKeeper the controller resigns, but /controller still names it, so no broker is the controller.
# by 1 step.
# See it happen: quorate replay traces/bugs/KAFKA-13461.yaml

property: cluster-heals
says: "KAFKA-13461: After a failed authentication with ZooKeeper the controller resigns, but /controller still names it, so no broker is the controller."
model: cluster
config:
  zookeeper:
    servers: 1
    grain: atomic
    observers: 0
    electionQuorum: majority
    electors: all
    writeQuorum: majority
    flush: beforeAck
    watches: eventFirst
    reconnection: monotonic
    sessionEnd: removesEphemerals
    synchronisation: leadersHistory
    zxidsPerEpoch: 999999
    election: fast
    voteOrder: epochFirst
    electionEnd: quorum
    leaderRound: checked
    leaderHeard: inRound
    sameVotes: leaderAndEpoch
    voteRefresh: onceServing
    lateAnswers: kept
    leaderSupport: voters
    epochChoice: aboveAll
    epochAcknowledgements: quorum
    epochs: durable
    historyCheck: checked
    newLeaderLog: committed
    newLeaderEpoch: afterLog
    newLeaderSteps: stepwise
    newLeaderOrder: last
    snapshotTransfer: fuzzy
    lookingDatabase: woundOn
    lookingLogThread: stopped
    incompleteSnapshot: cleared
    divergence: truncated
    truncation: toApplied
    earlierAcknowledgements: counted
    logGap: noticed
    syncedTransactions: remembered
    differenceZxid: asApplied
    closingSessions: refused
    sessionOwner: checked
    sync: leaderAlone
    newEpochZxid: shown
    commitLogCount: 500
    snapCount: 100000
    lockOwner: session
    zxidRollover: stepsDown
    lastZxid: database
    missingSnapshot: refused
    learnerSnapshot: synced
    epochFiles: fileFirst
    bootEpoch: refused
    snapshotAfterTruncation: loaded
    multiProgress: whole
    replay: idempotent
    multiRollback: restoresParents
  kafka:
    brokers: 2
    spareBrokers: 0
    clients: 0
    topics:
      orders:
        partitions: 1
        replicationFactor: 2
        minInsyncReplicas: 1
        startIndex: 0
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
    epochEndResponse: compared
    epochStart: onElection
    emptyEpochs: cut
    highWatermark: maximalIsr
    highWatermarkBelowMinIsr: waits
    followerPositions: kept
    isrExpansion: leaderEpochStart
    minInsyncReplicasCheck: "on"
    isrChange: alterPartition
    alterPartitionAhead: notController
    alterPartitionBehind: recognized
    alterPartitionConflict: refused
    ineligibleReplicas: refused
    brokerEpochInAlterPartition: notSent
    pendingIsrOnLeaderAndIsr: answeredFirst
    highWatermarkOnIsrChange: tried
    isrWriteConflict: compared
    isrWriteLock: released
    isrWrite: conditional
    retention: belowHighWatermark
    deadLeader: createsLog
    epochRecovery: allEpochs
    outOfRange: goesOn
    highWatermarkBelowLogStart: raised
    controllerResignation: replaced
    laterReigns: listen
    controllerEpoch: elected
    controllerWriteFencing: "on"
    bounceDetection: "on"
    failoverRequests: metadataFirst
    failoverReplicas: removed
    repeatedCreation: refused
    shrunkIsr: toReplicas
    uncleanElection: "off"
    electionEpoch: raised
    offlineLeader: cleared
    brokerNews: always
    emptyMetadata: sent
    pendingDeletions: takenUp
    offlineIsr: lastMember
    startupMetadata: full
    controllerEpochCheck: "on"
    brokerEpochInControlRequests: "on"
    controlRetry: untilAnswered
    stopReplica: deletesLog
    stopReplicaEpoch: notBelow
    brokerRegistration: exclusive
    formerRegistration: replaced
    authenticationFailure: resignation
    replicaAssignment: rackUnaware
    topicDeletion: allReplicas
    topicExpansion: asked
    expansionInDeletion: undone
    statelessReplicas: deletable
    topicIds: "on"
    removedReplicaFetch: refused
    removedIsrMember: outOfSync
    reassignmentEpoch: remembered
    resignation: forgetsReassignments
    consumerReads: highWatermark
    consumerValidation: endOffsetForEpoch
    latestOffset: epochStart
    metadataEpoch: compared
    metadataRecovery: rebootstrap
    duplicateSequence: acknowledged
  start: settled
  inFlight: kept
  prompt:
    - clients
    - zookeeper
    - control
    - fetches
    - checkpoints
  budgets:
    serverCrashes: 0
    serverDiskLosses: 0
    serverTailLosses: 0
    timeouts: 0
    sessionExpiries: 0
    authenticationFailures: 1
    failedLogCreations: 0
    failedRenewals: 0
    failedResignations: 0
    failedEvents: 0
    cuts: 0
    brokerCrashes: 0
    controlledShutdowns: 0
    lostTails: 0
    interruptedLoads: 0
    lostDisks: 0
    diskFailures: 0
    slowFollowers: 0
    controllerMoves: 0
    secondBrokers: 0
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
    stopReplicasResent: 0
    brokersAdded: 0
    brokersRemoved: 0
found: { by: exhaustive, states: 4, depth: 2, shortest: true }
where: { what: not one controller, controllers: [] }
steps:
  # 1
  - action: FailAuthentication
    choice: { broker: 1, connection: kept }
    changes:
      budgets.authenticationFailures: 1 → 0
      brokers.1.resignedIn: absent → 1000014
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
