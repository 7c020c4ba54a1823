# KAFKA-1097: A late fetch from a replica that a reassignment has removed makes the leader add that replica to the ISR again.
# 1. A partition is moved from one broker to another, and its leader stays the same. A fetch from the old replica waits at the leader, as fetches do when there are few writes.
# 2. The new replica joins the ISR. The old replica leaves the ISR and is stopped.
# 3. The leader answers the waiting fetch. It believes that the old replica has caught up, and adds it to the ISR again.
# Fixed: When the leader receives the new list of replicas, it forgets all replicas that are not in the list, and refuses their fetches.
#
# Broken: KAFKA-1097: A late fetch from a replica that a reassignment has removed makes the leader add that replica to the ISR again.
# by 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-1097.yaml

property: isr-within-replicas
says: "KAFKA-1097: A late fetch from a replica that a reassignment has removed makes the leader add that replica to the ISR again."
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
    electionConnections: separate
    electionKeepAlive: "off"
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
    emptyDatabase: votes
    memoryAhead: kept
    failedTruncation: exits
    sessionProgress: sessionsFirst
    epochFiles: fileFirst
    bootEpoch: refused
    snapshotAfterTruncation: loaded
    multiProgress: whole
    replay: idempotent
    multiRollback: restoresParents
    failedLeader: stepsDown
    leaderShutdown: withoutLock
    lookingCommitThread: leftRunning
  kafka:
    brokers: 3
    spareBrokers: 0
    clients: 0
    topics:
      orders:
        partitions: 1
        replicationFactor: 2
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
    truncation: highWatermark
    becomeFollower: eachEpoch
    divergingFetch: ignored
    divergingResponse: truncates
    divergingBelowLogStart: outOfRange
    lateTruncation: dropped
    fetchResponseEpoch: compared
    fetcherFailure: onePartition
    followerSequence: trusted
    epochEndResponse: compared
    epochStart: onElection
    emptyEpochs: cut
    highWatermark: maximalIsr
    highWatermarkBelowMinIsr: waits
    isrShrink: behind
    followerPositions: kept
    isrExpansion: leaderEpochStart
    minInsyncReplicasCheck: "on"
    minInsyncReplicasLimit: atMostReplicas
    isrChange: alterPartition
    alterPartitionAhead: notController
    alterPartitionBehind: recognized
    alterPartitionConflict: refused
    ineligibleReplicas: refused
    brokerEpochInAlterPartition: notSent
    pendingIsrOnLeaderAndIsr: answeredFirst
    highWatermarkOnIsrChange: tried
    alterPartitionError: retried
    isrWriteConflict: compared
    isrWriteInNewSession: repeated
    isrWriteLock: released
    isrWrite: conditional
    diskFailure: stopsReplica
    movedReplica: created
    retention: belowHighWatermark
    deadLeader: createsLog
    segmentFlush: withDirectory
    interruptedLoad: rebuildsIndexes
    epochRecovery: allEpochs
    outOfRange: goesOn
    highWatermarkBelowLogStart: raised
    controllerResignation: replaced
    laterReigns: listen
    controllerEpoch: elected
    controllerWriteFencing: "on"
    bounceDetection: "on"
    brokerChanges: inOrder
    failoverRequests: metadataFirst
    failoverReplicas: removed
    repeatedCreation: refused
    stoppingLeader: informed
    unsentRequests: cleared
    shrunkIsr: toReplicas
    uncleanElection: "off"
    uncleanElectionEnabled: elects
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
    failedLogCreation: skipsPartition
    stopReplica: deletesLog
    waitingAtStoppedReplica: refused
    stopReplicaEpoch: notBelow
    brokerRegistration: exclusive
    unknownRegistration: refused
    formerRegistration: replaced
    clusterId: compared
    shutdownLookup: metadata
    refusedStart: restarted
    authenticationFailure: newSession
    sessionRenewal: mayFail
    interruptedResignation: complete
    autoCreateTopics: "on"
    replicaAssignment: rackUnaware
    topicDeletion: allReplicas
    topicExpansion: asked
    expansionWrite: unconditional
    expansionInDeletion: undone
    statelessReplicas: deletable
    configInLogCreation: refreshed
    fetchAfterDeletion: whileThreadRuns
    topicIds: "on"
    removedReplicaFetch: counted
    removedIsrMember: outOfSync
    runningReassignment: replaceable
    reassignmentEpoch: remembered
    addedReassignment: left
    failedReassignment: kept
    rebalanceInReassignment: continues
    resignation: forgetsReassignments
    consumerReads: highWatermark
    consumerValidation: endOffsetForEpoch
    offsetReset: latest
    latestOffset: epochStart
    metadataEpoch: compared
    lastSeenEpoch: unlessNewId
    unavailableLeader: hidden
    metadataRecovery: rebootstrap
    epochBump: onePartition
    producerState: kept
    duplicateSequence: acknowledged
    clientTopicIds: compared
    fencedLookup: refreshes
    unknownFollower: refreshes
    preferredFollowers: inSync
    undefinedEpochEnd: resets
    unlistedLeader: tolerated
    unknownProducer: newEpoch
  start: settled
  inFlight: kept
  prompt:
    - clients
    - zookeeper
    - control
    - checkpoints
  budgets:
    serverCrashes: 0
    serverDiskLosses: 0
    serverTailLosses: 0
    timeouts: 0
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
    reassignments: 1
    stopReplicasResent: 0
    brokersAdded: 0
    brokersRemoved: 0
found: { by: exhaustive, states: 7, depth: 4, shortest: true }
where:
  partition: orders-0
  isr:
    - 2
    - 3
    - 1
  replicas:
    - 2
    - 3
  what: an ISR outside the replicas
steps:
  # 1
  - action: ReassignReplica
    choice: { broker: 1, partition: orders-0, from: 1, to: 3 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[2, 1]] → [[2, 3, 1]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [3], removing: [1]}}"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000012 → 1000022
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.snapshotZxid: 1000021 → 1000023
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[2, 1]] → [[2, 3, 1]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [3], removing: [1]}}"
      servers.1.tree.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000012 → 1000022
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.lastProcessed: 1000021 → 1000023
      zkClients.broker1.lastZxidSeen: 1000021 → 1000023
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → 1000022
      budgets.reassignments: 1 → 0
      brokers.3.checkpoints: false → true
      metadata.{1,2,3}.partitions.orders-0.leaderEpoch: 0 → 1
      replicas.{1/orders-0,2/orders-0}.leaderEpoch: 0 → 1
      replicas.{1/orders-0,2/orders-0}.partitionEpoch: 0 → 1
      replicas.{1/orders-0,2/orders-0}.replicas: "[2, 1] → [2, 3, 1]"
      replicas.2/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 0}]"
      replicas.2/orders-0.leadership.followers: "{1: 0} → {1: 0, 3: none}"
      replicas.3/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.3: "{} → {orders-0: 0}"
      fetchChannels.{broker1>broker2,broker3>broker2}: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
      controllers.1.topics.orders.assignment: "[[2, 1]] → [[2, 3, 1]]"
      controllers.1.topics.orders.version: 0 → 1
      controllers.1.topics.orders.reassignments: "absent → {0: {adding: [3], removing: [1]}}"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      controllers.1.reassignments: "{} → {orders-0: {kind: waiting}}"
      history.zkCompacted: 1000021 → 1000023
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2, 3]], added: [3]}"
  # 2
  - action: HandleFetch
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[2, 3, 1]] → [[2, 3]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [3], removing: [1]}} → absent"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000022 → 1000027
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2, 3]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 3
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 4
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000023 → 1000026
      servers.1.snapshotZxid: 1000023 → 1000027
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[2, 3, 1]] → [[2, 3]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [3], removing: [1]}} → absent"
      servers.1.tree.nodes./brokers/topics/orders.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000022 → 1000027
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2, 3]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 3
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 4
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000023 → 1000026
      servers.1.lastProcessed: 1000023 → 1000027
      zkClients.broker1.lastZxidSeen: 1000023 → 1000027
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000022 → 1000027
      metadata.{1,2,3}.partitions.orders-0.leaderEpoch: 1 → 3
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater… → none"
      replicas.2/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 3, startOffset: 0}]"
      replicas.{2/orders-0,3/orders-0}.leaderEpoch: 1 → 3
      replicas.{2/orders-0,3/orders-0}.partitionEpoch: 1 → 4
      replicas.{2/orders-0,3/orders-0}.replicas: "[2, 3, 1] → [2, 3]"
      replicas.2/orders-0.leadership.isr: "[2, 1] → [2, 3]"
      replicas.2/orders-0.leadership.followers: "{1: 0, 3: none} → {3: 0}"
      fetchChannels.broker1>broker2.0.topicId: absent → 1
      fetchChannels.broker1>broker2.1.topicId: absent → 1
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
      controllers.1.topics.orders.assignment: "[[2, 3, 1]] → [[2, 3]]"
      controllers.1.topics.orders.reassignments: "{0: {adding: [3], removing: [1]}} → absent"
      controllers.1.topics.orders.version: 1 → 2
      controllers.1.states.orders-0.isr: "[2, 1] → [2, 3]"
      controllers.1.states.orders-0.leaderEpoch: 1 → 3
      controllers.1.states.orders-0.version: 1 → 4
      controllers.1.reassignments: "{orders-0: {kind: waiting}} → {}"
      history.zkCompacted: 1000023 → 1000027
  # 3
  - action: HandleFetch
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 3] → [2, 3, 1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 4 → 5
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000026 → 1000028
      servers.1.snapshotZxid: 1000027 → 1000028
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 3] → [2, 3, 1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 4 → 5
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000026 → 1000028
      servers.1.lastProcessed: 1000027 → 1000028
      zkClients.broker1.lastZxidSeen: 1000027 → 1000028
      replicas.2/orders-0.partitionEpoch: 4 → 5
      replicas.2/orders-0.leadership.isr: "[2, 3] → [2, 3, 1]"
      replicas.2/orders-0.leadership.followers: "{3: 0} → {1: 0, 3: 0}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
      controllers.1.states.orders-0.isr: "[2, 3] → [2, 3, 1]"
      controllers.1.states.orders-0.version: 4 → 5
      history.zkCompacted: 1000027 → 1000028
