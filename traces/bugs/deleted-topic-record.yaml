# deleted-topic-record: A fetch response arrives after its topic was deleted and created again. The follower copies a record of the old topic into the new one.
# 1. A follower fetches two topics from one leader. The leader answers a fetch at offset 0 with a record, and the response is late.
# 2. An administrator deletes that topic and creates it again, with the same leader. The follower's fetcher thread keeps running, because it still has the other topic.
# 3. Now the response arrives. The new replica also fetches at offset 0, so the follower appends the record of the deleted topic.
# Fixed: In the model the follower ignores a response if the topic id of its request is not that of its replica.
#
# Broken: deleted-topic-record: A fetch response arrives after its topic was deleted and created again. The follower copies a record of the old topic into the new one.
# by 5 steps.
# See it happen: quorate replay traces/bugs/deleted-topic-record.yaml

property: deleted-topics-stay-deleted
says: "deleted-topic-record: A fetch response arrives after its topic was deleted and created again. The follower copies a record of the old topic into the new one."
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
    clients: 1
    topics:
      orders:
        partitions: 1
        replicationFactor: 2
        minInsyncReplicas: 1
        startIndex: 0
        exists: true
      payments:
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
    removedReplicaFetch: refused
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
    records: 1
    retentions: 0
    recordDeletions: 0
    offsetLookups: 0
    topicsCreated: 1
    missingTopicsCreated: 0
    topicsDeleted: 1
    topicsExpanded: 0
    configsAltered: 0
    preferredElections: 0
    uncleanElections: 0
    reassignments: 0
    stopReplicasResent: 0
    brokersAdded: 0
    brokersRemoved: 0
found: { by: exhaustive, states: 289, depth: 6, shortest: true }
where:
  replica: 2/orders-0
  topicId: 3
  record: 1
  producedTo:
    - 1
steps:
  # 1
  - action: Produce
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      replicas.1/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.outstanding.producer: "none → {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      history.origins: "{} → {1: [1]}"
  # 2
  - action: HandleFetch
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  # 3
  - action: DeleteTopic
    choice: { broker: 1, topic: orders }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000015 → 1000025
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000005 → 1000025
      servers.1.snapshot.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.snapshot.nodes./config/topics.pzxid: 1000014 → 1000025
      servers.1.snapshot.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[1, 2]]}, version: 0, czxid: 1000012… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, … → absent"
      servers.1.snapshotZxid: 1000023 → 1000025
      servers.1.tree.nodes./brokers/topics.pzxid: 1000015 → 1000025
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000025
      servers.1.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.tree.nodes./config/topics.pzxid: 1000014 → 1000025
      servers.1.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[1, 2]]}, version: 0, czxid: 1000012… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, … → absent"
      servers.1.lastProcessed: 1000023 → 1000025
      servers.1.connections.broker1.dataWatches: − /brokers/topics/orders
      zkClients.broker1.lastZxidSeen: 1000023 → 1000025
      zkClients.broker1.watches.child:/brokers/topics: 1000015 → 1000025
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → 1000025
      budgets.topicsDeleted: 1 → 0
      brokers.{1,2}.minInsyncReplicas: "{orders: 1, payments: 1} → {payments: 1}"
      metadata.{1,2}.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 0} → absent"
      replicas.1/orders-0: "{topicId: 1, log: [{epoch: 0, value: 1}], logStart: 0, epochs: [{epoc… → none"
      replicas.2/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater… → none"
      checkpoints.{1,2}: "{orders-0: 0, payments-0: 0} → {payments-0: 0}"
      clients.client1.stale: false → true
      clients.client1.outstanding.producer: "{kind: Produce, broker: 1, partition: orders-0, value: 1} → none"
      controllers.1.topics.orders: "{topicId: 1, assignment: [[1, 2]], version: 0} → absent"
      controllers.1.states.orders-0: "{leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1, version:… → absent"
      history.zkCompacted: 1000023 → 1000025
      history.deletedTopicIds: "[] → [1]"
  # 4
  - action: CreateTopic
    choice: { broker: 1, topic: orders, startIndex: 0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000025 → 1000026
      servers.1.snapshot.nodes./brokers/topics.creates: 2 → 3
      servers.1.snapshot.nodes./config/topics.pzxid: 1000025 → 1000026
      servers.1.snapshot.nodes./config/topics.creates: 2 → 3
      servers.1.snapshot.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000026, mzxid: 100…"
      servers.1.snapshot.nodes./brokers/topics/orders: "absent → {data: {topicId: 3, assignment: [[1, 2]]}, version: 0, czxid: 1000026…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000026, mzxid: 1000026, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000027, mzxid: 1000027, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, …"
      servers.1.snapshotZxid: 1000025 → 1000027
      servers.1.tree.nodes./brokers/topics.pzxid: 1000025 → 1000026
      servers.1.tree.nodes./brokers/topics.creates: 2 → 3
      servers.1.tree.nodes./config/topics.pzxid: 1000025 → 1000026
      servers.1.tree.nodes./config/topics.creates: 2 → 3
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000026, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 3, assignment: [[1, 2]]}, version: 0, czxid: 1000026…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000026, mzxid: 1000026, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000027, mzxid: 1000027, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, …"
      servers.1.lastProcessed: 1000025 → 1000027
      servers.1.connections.broker1.dataWatches: "[/brokers/topics/payments, /controller] → [/brokers/topics/orders, /brokers/topics/payments, /controller]"
      zkClients.broker1.lastZxidSeen: 1000025 → 1000027
      zkClients.broker1.watches.child:/brokers/topics: 1000025 → 1000026
      zkClients.broker1.watches.data:/brokers/topics/orders: absent → 1000026
      budgets.topicsCreated: 1 → 0
      metadata.{1,2}.partitions.orders-0: "absent → {topicId: 3, leader: 1, leaderEpoch: 0}"
      replicas.1/orders-0: "none → {topicId: 3, log: [], logStart: 0, epochs: [{epoch: 0, startOffset: 0…"
      replicas.2/orders-0: "none → {topicId: 3, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.{1,2}: "{payments-0: 0} → {orders-0: 0, payments-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      counters.topicIds: 2 → 3
      controllers.1.topics.orders: "absent → {topicId: 3, assignment: [[1, 2]], version: 0}"
      controllers.1.states.orders-0: "absent → {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1, version:…"
      history.zkCompacted: 1000025 → 1000027
  # 5
  - action: HandleFetchResponse
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.2/orders-0.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 0, lastFet…"
