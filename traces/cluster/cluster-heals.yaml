# Broken: Once faults stop, the cluster recovers. There is one ZooKeeper leader and one controller, and all ZooKeeper trees are equal. All running brokers are registered. Exactly the partitions with a live replica in the ISR have a leader, and all live replicas are in sync. Deletions and reassignments are complete, unless they wait for a missing broker. A replica whose disk has failed counts as dead until its broker restarts. No broker leads or follows a partition that it has no replica of. A partition is not judged while its leader waits because the controller has lost the answer to a change of the ISR (lost-isr-answer). Nor is a new partition whose state the controller has created without knowing it (leaderless-partition). Wrong here: the controller does not notice a broker that has restarted between two reads (KAFKA-7235)
# by 6 steps, and 12 of healing.
# See it happen: quorate replay traces/cluster/cluster-heals.yaml

property: cluster-heals
says: "Once faults stop, the cluster recovers. There is one ZooKeeper leader and one controller, and all ZooKeeper trees are equal. All running brokers are registered. Exactly the partitions with a live replica in the ISR have a leader, and all live replicas are in sync. Deletions and reassignments are complete, unless they wait for a missing broker. A replica whose disk has failed counts as dead until its broker restarts. No broker leads or follows a partition that it has no replica of. A partition is not judged while its leader waits because the controller has lost the answer to a change of the ISR (lost-isr-answer). Nor is a new partition whose state the controller has created without knowing it (leaderless-partition). Wrong here: the controller does not notice a broker that has restarted between two reads (KAFKA-7235)"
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
    epochFiles: fileFirst
    bootEpoch: fromLog
    snapshotAfterTruncation: passedOver
    multiProgress: whole
    replay: idempotent
    multiRollback: restoresParents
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
    isrWriteConflict: compared
    isrWriteInNewSession: repeated
    isrWriteLock: released
    isrWrite: conditional
    diskFailure: stopsReplica
    movedReplica: created
    retention: belowHighWatermark
    deadLeader: createsLog
    epochRecovery: allEpochs
    outOfRange: goesOn
    highWatermarkBelowLogStart: raised
    controllerResignation: replaced
    laterReigns: listen
    controllerEpoch: elected
    controllerWriteFencing: "on"
    bounceDetection: "off"
    brokerChanges: inOrder
    failoverRequests: metadataFirst
    failoverReplicas: removed
    repeatedCreation: refused
    stoppingLeader: informed
    unsentRequests: cleared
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
    unknownRegistration: refused
    formerRegistration: replaced
    clusterId: compared
    authenticationFailure: newSession
    sessionRenewal: mayFail
    interruptedResignation: complete
    autoCreateTopics: "on"
    replicaAssignment: rackUnaware
    topicDeletion: allReplicas
    topicExpansion: asked
    expansionWrite: conditional
    expansionInDeletion: undone
    statelessReplicas: deletable
    topicIds: "on"
    removedReplicaFetch: refused
    removedIsrMember: outOfSync
    runningReassignment: replaceable
    reassignmentEpoch: remembered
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
  start: settled
  inFlight: kept
  prompt:
    - checkpoints
  budgets:
    serverCrashes: 0
    serverDiskLosses: 0
    serverTailLosses: 0
    timeouts: 0
    sessionExpiries: 0
    authenticationFailures: 0
    failedRenewals: 0
    failedResignations: 0
    cuts: 0
    brokerCrashes: 1
    controlledShutdowns: 0
    lostTails: 0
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
found:
  by: random
  seed: 1
  path: "32:0:0"
  runs: 233
  steps: 3724
  shrunkFrom: 18
  shortest: true
where:
  what: an ISR outside the replicas
  partition: orders-0
  broker: 2
  isr:
    - 2
    - 1
  replicas:
    - 2
    - 1
steps:
  # 1
  - action: CrashBroker
    choice: { broker: 2 }
    changes:
      servers.1.connections.broker2: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      zkClients.broker2.alive: true → false
      zkClients.broker2.phase: connected → disconnected
      zkClients.broker2.server: 1 → none
      zkClients.broker2.session: 1000015 → none
      zkClients.broker2.lastZxidSeen: 1000020 → 0
      zkClients.broker2.watches.child:/config/changes: 1000008 → absent
      zkClients.broker2.watches.data:/controller: 1000020 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 1000018 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  # 2
  - action: RestartBroker
    choice: { broker: 2 }
    changes:
      zkClients.broker2.alive: false → true
      brokers.2.status: crashed → up
  # 3
  - action: ConnectToZooKeeper
    choice: { broker: 2, server: 1 }
    changes:
      zkClients.broker2.phase: disconnected → connecting
      zkClients.broker2.server: none → 1
      zkChannels.broker2>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  # 4
  - action: ExpireLostSession
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      history.zkCompacted: 1000021 → 1000022
  # 5
  - action: ServeRequest
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.sessions.1000023: "absent → {client: broker2}"
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.sessions.1000023: "absent → {client: broker2}"
      servers.1.lastProcessed: 1000022 → 1000023
      servers.1.connections.broker2: "absent → {session: 1000023, dataWatches: [], childWatches: []}"
      zkChannels.broker2>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>broker2: "+ {kind: ConnectResponse, session: 1000023}"
      history.zkCompacted: 1000022 → 1000023
  # 6
  - action: HandleZooKeeper
    choice: { broker: 2 }
    changes:
      zkClients.broker2.phase: connecting → connected
      zkClients.broker2.session: none → 1000023
      zkClients.broker2.pending: "[] → [{purpose: {kind: register}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "− {kind: ConnectResponse, session: 1000023}"
healing:
  # 1
  - action: ServeRequest
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.snapshot.nodes./brokers/ids.creates: 3 → 4
      servers.1.snapshot.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.tree.nodes./brokers/ids.creates: 3 → 4
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.lastProcessed: 1000023 → 1000024
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      history.zkCompacted: 1000023 → 1000024
  # 2
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: 1000019 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.task: "none → {kind: reading, event: brokers, partitions: [orders-0]}"
  # 3
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  # 4
  - action: HandleZooKeeper
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 0 → 1000024
      zkClients.broker2.pending: "[{purpose: {kind: register}}] → [{purpose: {kind: topicConfigs}}, {purpose: {kind: controllerLookup}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      brokers.2.brokerEpoch: none → 1000024
      brokers.2.registeredSession: none → 1000023
  # 5
  - action: RetryFetch
    choice: { follower: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  # 6
  - action: HandleFetch
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  # 7
  - action: HandleFetchResponse
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  # 8
  - action: ServeRequest
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.childWatches: "[] → [/config/changes]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: getChildren, path: /config/changes,…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /config/changes, children…"
  # 9
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000024
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000024
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.1.task: "{kind: reading, event: brokers, partitions: [orders-0]} → none"
      controllers.1.live.2: 1000018 → 1000024
  # 10
  - action: HandleZooKeeper
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: topicConfigs}}"
      zkClients.broker2.watches: "{} → {child:/config/changes: 1000008}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /config/changes, children…"
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
  # 11
  - action: ServeRequest
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  # 12
  - action: HandleZooKeeper
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: absent → 1000020
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
