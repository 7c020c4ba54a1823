# KAFKA-8532: A broker whose session has expired waits for ever before it opens a new one, and runs on without a registration.
# 1. The session of a broker expires just when the thread of its controller events sends a request. The client library ends, and the answer to the request is lost.
# 2. The new session has to wait until that thread handles the expiry. But the thread waits for the answer.
# 3. The broker serves its clients, but it is not registered. The cluster takes it for dead until somebody restarts it.
# Fixed: None is known. In the model, nothing holds up the new session. Three causes of the same failure are gone. Since 1.1.0 a broker tries again if it cannot open the session at once (KAFKA-5473), and two locks that could stop each other were changed in 1.1.0 and 1.1.1 (KAFKA-6517, KAFKA-6879).
#
# Broken: KAFKA-8532: A broker whose session has expired waits for ever before it opens a new one, and runs on without a registration.
# by 1 step.
# See it happen: quorate replay traces/bugs/KAFKA-8532.yaml

property: cluster-heals
says: "KAFKA-8532: A broker whose session has expired waits for ever before it opens a new one, and runs on without a registration."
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
    fetcherFailure: onePartition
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
    clusterId: compared
    authenticationFailure: newSession
    sessionRenewal: mayFail
    autoCreateTopics: "on"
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
    offsetReset: latest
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
    authenticationFailures: 0
    failedLogCreations: 0
    failedRenewals: 1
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
found: { by: exhaustive, states: 3, depth: 2, shortest: true }
where: { what: not one controller, controllers: [1, 2] }
steps:
  # 1
  - action: FailToRenewSession
    choice: { broker: 1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.snapshot.nodes./controller.data.broker: 1 → 2
      servers.1.snapshot.nodes./controller.czxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.mzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.pzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1, 2] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.snapshot.sessions.1000014: "{client: broker1} → absent"
      servers.1.snapshotZxid: 1000019 → 1000022
      servers.1.tree.nodes./.pzxid: 1000018 → 1000021
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.nodes./controller.data.broker: 1 → 2
      servers.1.tree.nodes./controller.czxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.mzxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.pzxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1, 2] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.lastProcessed: 1000019 → 1000022
      …: and 35 more
