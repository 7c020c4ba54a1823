# missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated.
# 1. Broker 1 is the preferred leader, and is elected in place of broker 2. Soon after, it is fenced, and broker 2 is elected again.
# 2. Broker 1 reads that it leads. Broker 2 has not read any of this, and appends a record. Broker 3 copies the record and broker 1 does not, so the record waits.
# 3. Broker 2 reads both elections as one change. It was the leader before and is the leader now, so it keeps the positions of its followers. Without broker 1 in the ISR, the record counts as copied by all, and is acknowledged.
# 4. Broker 3 reads only the first election. It follows broker 1, and truncates the record. It is in the ISR, and may lead next.
# Fixed: None is known, because no issue reports it. In the model, a leader that missed an epoch forgets how far its followers have copied.
#
# Broken: missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated.
# by 7 steps.
# See it happen: quorate replay traces/bugs/missed-epoch.yaml

property: in-sync-replicas-hold-acknowledged-records
says: "missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated."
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
    knownChange: keepsPending
    olderChange: skipped
    isrAnswers: afterMetadata
    createdAndDeleted: ignored
    snapshotLoad: replaces
    clearedTopics: existing
    strayReplicas: deletedFirst
    secondReassignment: keepsAdding
    reassignmentEnds: isrKept
    removedReplicas: stopped
  kafka:
    brokers: 3
    spareBrokers: 0
    clients: 1
    topics:
      orders:
        partitions: 1
        replicationFactor: 3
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
  start: restarted
  inFlight: kept
  cutLinks: heal
  prompt:
    - clients
    - fetches
    - checkpoints
  budgets:
    sessionExpiries: 1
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
    records: 1
    retentions: 0
    recordDeletions: 0
    offsetLookups: 0
    topicsCreated: 0
    missingTopicsCreated: 0
    topicsDeleted: 0
    topicsExpanded: 0
    configsAltered: 0
    preferredElections: 1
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
    registrationsRepeated: 0
    snapshotsLoaded: 0
found: { by: exhaustive, states: 2909, depth: 8, shortest: true }
where:
  partition: orders-0
  offset: 0
  record: 1
  broker: 3
  isr:
    - 2
    - 3
steps:
  # 1
  - action: ElectPreferredLeader
    choice: { partition: orders-0 }
    changes:
      budgets.preferredElections: 1 → 0
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSto…"
  # 2
  - action: ExpireSession
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 10, metadata: {brokers: {1: {epoch: 6, isFenced: true, isSto…"
      controller.sessions: "[2, 3, 1] → [2, 3]"
  # 3
  - action: CommitMetadata
    choice: {}
    changes:
      metadataLog.committed: 8 → 10
  # 4
  - action: ReadMetadata
    choice: { broker: 1, upTo: next }
    changes:
      metadata.1.partitions.orders-0.leader: 2 → 1
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.1/orders-0.leader: 2 → 1
      replicas.1/orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2, 3, 1], pending: none, startOffset: 0, f…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      followers.1.position: 8 → 9
  # 5
  - action: Produce
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.{2/orders-0,3/orders-0}.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.leadership.followers.3: 0 → 1
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      replicas.3/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      clients.client1.outstanding.producer: "none → {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker3>broker2.0.offset: 0 → 1
      fetchChannels.broker3>broker2.0.lastFetchedEpoch: none → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  # 6
  - action: ReadMetadata
    choice: { broker: 2, upTo: newest }
    changes:
      metadata.2.brokers: "[1, 2, 3] → [2, 3]"
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 3
      replicas.2/orders-0.epochs: "+ {epoch: 3, startOffset: 1}"
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.leaderEpoch: 1 → 3
      replicas.2/orders-0.partitionEpoch: 3 → 5
      replicas.2/orders-0.leadership.isr: "[2, 3, 1] → [2, 3]"
      replicas.2/orders-0.leadership.startOffset: 0 → 1
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      replicas.2/orders-0.leadership.followerEpochs: "{1: 6, 3: 2} → absent"
      replicas.3/orders-0.fetcher.state: fetching → fenced
      replicas.3/orders-0.fetcher.awaiting: true → false
      checkpoints.2.orders-0: 0 → 1
      clients.client1.outstanding.producer: "{kind: Produce, broker: 2, partition: orders-0, value: 1} → none"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      followers.2.position: 8 → 10
  # 7
  - action: ReadMetadata
    choice: { broker: 3, upTo: next }
    changes:
      metadata.3.partitions.orders-0.leader: 2 → 1
      metadata.3.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.leadership.followers.3: none → 0
      replicas.1/orders-0.leadership.followerEpochs: "absent → {3: 2}"
      replicas.3/orders-0.log: "[{epoch: 1, value: 1}] → []"
      replicas.3/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.3/orders-0.leader: 2 → 1
      replicas.3/orders-0.leaderEpoch: 1 → 2
      replicas.3/orders-0.partitionEpoch: 3 → 4
      replicas.3/orders-0.fetcher.state: fenced → fetching
      replicas.3/orders-0.fetcher.awaiting: false → true
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      metadataLog.versions: "− {offset: 8, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSto…"
      followers.3.position: 8 → 9
