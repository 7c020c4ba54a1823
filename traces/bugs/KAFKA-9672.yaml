# KAFKA-9672: If the ISR contains a broker that is no longer a replica, the leader cannot remove any broker from the ISR.
# 1. A partition is moved to another broker, which starts to fetch.
# 2. For a while, the controller receives nothing from ZooKeeper. An administrator cancels the reassignment. ZooKeeper stores that, but the controller does not know it yet.
# 3. In the meantime, the new replica joins the ISR. The controller does not know this either, so it does not remove the replica from the ISR. It sends the replica a request to stop, and sends the leader the new list of replicas.
# 4. Now the leader's ISR contains a broker that is not a replica. The leader can neither wait for that broker nor remove it, so the ISR stays as it is.
# Fixed: If a leader has no information about a member of the ISR, it treats this member as out of sync. Before, it failed when it looked up that information.
#
# Broken: KAFKA-9672: If the ISR contains a broker that is no longer a replica, the leader cannot remove any broker from the ISR.
# by 3 steps, and 3 of healing.
# See it happen: quorate replay traces/bugs/KAFKA-9672.yaml

property: cluster-heals
says: "KAFKA-9672: If the ISR contains a broker that is no longer a replica, the leader cannot remove any broker from the ISR."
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
    brokers: 2
    spareBrokers: 0
    clients: 0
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
    isrChange: zooKeeper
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
    removedReplicaFetch: refused
    removedIsrMember: unknown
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
    cuts: 1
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
    reassignments: 2
    stopReplicasResent: 0
    brokersAdded: 0
    brokersRemoved: 0
found: { by: exhaustive, states: 354, depth: 6, shortest: true }
where:
  what: an ISR outside the replicas
  partition: orders-0
  broker: 1
  isr:
    - 2
    - 1
  replicas:
    - 2
steps:
  # 1
  - action: ReassignReplica
    choice: { broker: 1, partition: orders-0, from: 2, to: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000012 → 1000020
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.snapshotZxid: 1000019 → 1000021
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.tree.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000012 → 1000020
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.lastProcessed: 1000019 → 1000021
      zkClients.broker1.lastZxidSeen: 1000019 → 1000021
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → 1000020
      budgets.reassignments: 2 → 1
      brokers.1.checkpoints: false → true
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      replicas.2/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 0}]"
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.replicas: "[2] → [1, 2]"
      replicas.2/orders-0.leadership.followers: "{} → {1: none}"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllers.1.topics.orders.assignment: "[[2]] → [[1, 2]]"
      controllers.1.topics.orders.version: 0 → 1
      controllers.1.topics.orders.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      controllers.1.reassignments: "{} → {orders-0: {kind: waiting}}"
      history.zkCompacted: 1000019 → 1000021
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
  # 2
  - action: CutLink
    choice: { from: zk1, to: broker1, inFlight: kept }
    changes:
      links.zk1>broker1: true → false
      budgets.cuts: 1 → 0
  # 3
  - action: ReassignReplica
    choice: { broker: 1, partition: orders-0, from: 1, to: 2 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[1, 2]] → [[2]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000020 → 1000022
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[1, 2]] → [[2]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      servers.1.tree.nodes./brokers/topics/orders.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000020 → 1000022
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.dataWatches: − /brokers/topics/orders
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeDataChanged, path: /brokers/topi…  + {kind: Response, results: [{ok: true, results: [{ok: true, path…"
      budgets.reassignments: 1 → 0
      controllers.1.task: "none → {kind: assigning, partition: orders-0, assignment: {replicas: [2], ad…"
      controllers.1.reassignments.orders-0: "{kind: waiting} → {kind: asked, target: [2]}"
      history.zkCompacted: 1000021 → 1000022
      history.reassigned.orders-0.asked: "[[1]] → [[1], [2]]"
healing:
  # 1
  - action: HandleFetch
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      servers.1.snapshot.nodes./isr_change_notification.pzxid: 1000009 → 1000024
      servers.1.snapshot.nodes./isr_change_notification.creates: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [2, 1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.snapshot.nodes./isr_change_notification/isr_change_0000000000: "absent → {data: orders-0, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 1…"
      servers.1.snapshotZxid: 1000022 → 1000024
      servers.1.tree.nodes./isr_change_notification.pzxid: 1000009 → 1000024
      servers.1.tree.nodes./isr_change_notification.creates: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [2, 1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.tree.nodes./isr_change_notification/isr_change_0000000000: "absent → {data: orders-0, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 1…"
      servers.1.lastProcessed: 1000022 → 1000024
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes]"
      zkClients.broker2.lastZxidSeen: 1000018 → 1000024
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /isr_chan…"
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership.isr: "[2] → [2, 1]"
      replicas.2/orders-0.leadership.followers.1: none → 0
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      history.zkCompacted: 1000022 → 1000024
  # 2
  - action: HealLink
    choice: { from: zk1, to: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.version: 2 → 3
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000022 → 1000026
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 2 → 3
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000023 → 1000025
      servers.1.snapshotZxid: 1000024 → 1000026
      servers.1.tree.nodes./brokers/topics/orders.version: 2 → 3
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000022 → 1000026
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 2 → 3
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000023 → 1000025
      servers.1.lastProcessed: 1000024 → 1000026
      servers.1.connections.broker1.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker1.childWatches: + /isr_change_notification
      zkClients.broker1.lastZxidSeen: 1000021 → 1000026
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → 1000024
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000020 → 1000026
      links.zk1>broker1: false → true
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeDataChanged, path: /brokers/topi…  − {kind: Response, results: [{ok: true, results: [{ok: true, path…"
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater… → none"
      replicas.2/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.replicas: "[1, 2] → [2]"
      replicas.2/orders-0.leadership.followers: "{1: 0} → {}"
      fetchChannels.broker2>broker1.0.topicId: absent → 1
      controllers.1.task: "{kind: assigning, partition: orders-0, assignment: {replicas: [2], ad… → none"
      controllers.1.topics.orders.assignment: "[[1, 2]] → [[2]]"
      controllers.1.topics.orders.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      controllers.1.topics.orders.version: 1 → 3
      controllers.1.states.orders-0.isr: "[2] → [2, 1]"
      controllers.1.states.orders-0.leaderEpoch: 1 → 2
      controllers.1.states.orders-0.version: 1 → 3
      controllers.1.reassignments.orders-0: "{kind: asked, target: [2]} → absent"
      history.zkCompacted: 1000024 → 1000026
      history.reassigned.orders-0.asked: "[[1], [2]] → [[2]]"
  # 3
  - action: HandleFetchResponse
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
