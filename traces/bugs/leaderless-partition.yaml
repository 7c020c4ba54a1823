# leaderless-partition: A controller that loses ZooKeeper's answer while it creates a partition's state treats its own node as an error, and the partition gets no leader.
# 1. A topic is created. The controller writes the state of its partition to ZooKeeper, and loses the connection before the answer arrives.
# 2. It reconnects and repeats the request. The node already exists, so the answer is an error.
# 3. The controller logs a failure, and sends no broker any information about the partition. That lasts until another controller is elected.
# Fixed: Kafka 4.0 has no ZooKeeper. With `recognised` the controller reads the state that exists, and continues with it.
#
# Broken: leaderless-partition: A controller that loses ZooKeeper's answer while it creates a partition's state treats its own node as an error, and the partition gets no leader.
# by 7 steps, and 12 of healing.
# See it happen: quorate replay traces/bugs/leaderless-partition.yaml

property: partitions-come-back
says: "leaderless-partition: A controller that loses ZooKeeper's answer while it creates a partition's state treats its own node as an error, and the partition gets no leader."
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
    bootEpoch: refused
    snapshotAfterTruncation: loaded
    multiProgress: whole
    replay: idempotent
    multiRollback: restoresParents
  kafka:
    brokers: 1
    spareBrokers: 0
    clients: 0
    topics:
      orders:
        partitions: 1
        replicationFactor: 1
        minInsyncReplicas: 1
        startIndex: 0
        exists: false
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
    bounceDetection: "on"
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
    expansionWrite: unconditional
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
  inFlight: dropped
  prompt:
    - clients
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
    topicsCreated: 1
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
found: { by: exhaustive, states: 241, depth: 10, shortest: true }
where:
  what: a partition without a leader
  partition: orders-0
  isr:
    - 1
  replicas:
    - 1
steps:
  # 1
  - action: CreateTopic
    choice: { broker: 1, topic: orders, startIndex: 0 }
    changes:
      zkClients.broker1.pending: "[] → [{purpose: {kind: administration}}]"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      budgets.topicsCreated: 1 → 0
      counters.topicIds: 0 → 1
  # 2
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000003 → 1000014
      servers.1.snapshot.nodes./brokers/topics.creates: 0 → 1
      servers.1.snapshot.nodes./config/topics.pzxid: 1000007 → 1000014
      servers.1.snapshot.nodes./config/topics.creates: 0 → 1
      servers.1.snapshot.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000014, mzxid: 100…"
      servers.1.snapshot.nodes./brokers/topics/orders: "absent → {data: {topicId: 1, assignment: [[1]]}, version: 0, czxid: 1000014, m…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000014, mzxid: 1000014, pzxid: 10000…"
      servers.1.snapshotZxid: 1000013 → 1000014
      servers.1.tree.nodes./brokers/topics.pzxid: 1000003 → 1000014
      servers.1.tree.nodes./brokers/topics.creates: 0 → 1
      servers.1.tree.nodes./config/topics.pzxid: 1000007 → 1000014
      servers.1.tree.nodes./config/topics.creates: 0 → 1
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000014, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 1, assignment: [[1]]}, version: 0, czxid: 1000014, m…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000014, mzxid: 1000014, pzxid: 10000…"
      servers.1.lastProcessed: 1000013 → 1000014
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/ids, /config/changes, /isr_change_not…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…  + {kind: Response, results: [{ok: true, results: [{ok: true, path…"
      history.zkCompacted: 1000013 → 1000014
  # 3
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/topics: 1000003 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/topics,…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.task: "none → {kind: reading, event: topics, partitions: [orders-0]}"
  # 4
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /config/changes, /isr_change_not… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/topics,…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/topics, children…"
  # 5
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000013 → 1000014
      zkClients.broker1.pending: "− {purpose: {kind: administration}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
  # 6
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.child:/brokers/topics: absent → 1000014
      zkClients.broker1.watches.data:/brokers/topics/orders: absent → 1000014
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/topics, children…"
      controllers.1.task.kind: reading → writing
      controllers.1.task.event: topics → absent
      controllers.1.task.partitions: "[orders-0] → absent"
      controllers.1.task.transitions: "absent → [{partition: orders-0, next: {leader: 1, isr: [1], leaderEpoch: 0, co…"
      controllers.1.topics.orders: "absent → {topicId: 1, assignment: [[1]], version: 0}"
  # 7
  - action: CutLink
    choice: { from: zk1, to: broker1, inFlight: dropped }
    changes:
      links.zk1>broker1: true → false
      budgets.cuts: 1 → 0
healing:
  # 1
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.pzxid: 1000014 → 1000015
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.creates: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000015, mzxid: 1000015, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.snapshotZxid: 1000014 → 1000015
      servers.1.tree.nodes./brokers/topics/orders/partitions.pzxid: 1000014 → 1000015
      servers.1.tree.nodes./brokers/topics/orders/partitions.creates: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000015, mzxid: 1000015, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.lastProcessed: 1000014 → 1000015
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000014 → 1000015
  # 2
  - action: DisconnectFromZooKeeper
    choice: { broker: 1 }
    changes:
      servers.1.connections.broker1: "{session: 1000011, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
  # 3
  - action: HealLink
    choice: { from: zk1, to: broker1 }
    changes:
      links.zk1>broker1: false → true
  # 4
  - action: ConnectToZooKeeper
    choice: { broker: 1, server: 1 }
    changes:
      zkClients.broker1.phase: disconnected → connecting
      zkClients.broker1.server: none → 1
      zkChannels.broker1>zk1: "+ {kind: ConnectRequest, session: 1000011, lastZxidSeen: 1000014, watch…"
  # 5
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1: "absent → {session: 1000011, dataWatches: [/brokers/topics/orders, /controller]…"
      zkChannels.broker1>zk1: "− {kind: ConnectRequest, session: 1000011, lastZxidSeen: 1000014, watch…"
      zkChannels.zk1>broker1: "+ {kind: ConnectResponse, session: 1000011}"
  # 6
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.phase: connecting → connected
      zkClients.broker1.pending: "+ {purpose: {kind: topicConfigs}}  + {purpose: {kind: controllerLookup}}  + {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk1>broker1: "− {kind: ConnectResponse, session: 1000011}"
  # 7
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /config/changes,…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /config/changes, children…"
  # 8
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  # 9
  - action: ServeRequest
    choice: { server: 1, client: broker1 }
    changes:
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: false, error: NodeExists, path: /brok…"
  # 10
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000014 → 1000015
      zkClients.broker1.pending: "− {purpose: {kind: topicConfigs}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /config/changes, children…"
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
  # 11
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerLookup}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  # 12
  - action: HandleZooKeeper
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: false, error: NodeExists, path: /brok…"
      controllers.1.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.1.notCreated: absent → [orders-0]
