# endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running.
# 1. The only replica is moved from broker 1 to broker 2. Broker 2 is listed as a replica to add.
# 2. Before that is done, the partition is moved back to broker 1. Broker 2 is now listed as a replica to remove, and still as one to add. So the reassignment waits for an ISR that includes broker 2 and also excludes it.
# Fixed: None is known, because no issue reports it. In the model, a new reassignment replaces an earlier one.
#
# Broken: endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running.
# by 2 steps, and 12 of healing.
# See it happen: quorate replay traces/bugs/endless-reassignment.yaml

property: cluster-heals
says: "endless-reassignment: A reassignment that moves a partition back to its original replicas never ends if the earlier reassignment is still running."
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
    brokers: 2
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
    reassignments: 2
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
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where:
  what: a reassignment left unfinished
  partition: orders-0
  replicas:
    - 1
    - 2
  target:
    - 1
steps:
  # 1
  - action: ReassignReplica
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1], [2]], added: [2]}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  # 2
  - action: ReassignReplica
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1], [2]] → [[1], [2], [1]]"
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  # 1
  - action: CommitMetadata
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[1], [2], [1]] → [[1]]"
      metadataLog.committed: 4 → 6
  # 2
  - action: ReadMetadata
    choice: { broker: 1, upTo: next }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.replicas: "[1] → [2, 1]"
      replicas.1/orders-0.leadership.followers: "{} → {2: none}"
      followers.1.position: 4 → 5
  # 3
  - action: ReadMetadata
    choice: { broker: 1, upTo: newest }
    changes:
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.replicas: "[2, 1] → [1, 2]"
      followers.1.position: 5 → 6
  # 4
  - action: ReadMetadata
    choice: { broker: 2, upTo: next }
    changes:
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
  # 5
  - action: ReadMetadata
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0.replicas: "[2, 1] → [1, 2]"
      metadataLog.versions: "− {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 5 → 6
  # 6
  - action: HandleFetch
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      replicas.1/orders-0.leadership.followers.2: none → 0
      replicas.1/orders-0.leadership.followerEpochs: "absent → {2: 2}"
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerChannels.broker1>controller: "+ {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
  # 7
  - action: HandleAlterPartition
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controllerChannels.broker1>controller: "− {kind: AlterPartition, brokerEpoch: 1, partition: orders-0, change: {…"
      controllerChannels.controller>broker1: "+ {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  # 8
  - action: HandleFetchResponse
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  # 9
  - action: CommitMetadata
    choice: {}
    changes:
      metadataLog.committed: 6 → 7
  # 10
  - action: HandleAlterPartitionResponse
    choice: { broker: 1 }
    changes:
      brokers.1.isrUpdates.orders-0: "{unsent: none, inFlight: {change: {topicId: 1, leaderEpoch: 1, partit… → absent"
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership.isr: "[1] → [1, 2]"
      replicas.1/orders-0.leadership.pending: "{isr: [1, 2]} → none"
      controllerChannels.controller>broker1: "− {kind: AlterPartitionResponse, brokerEpoch: 1, partition: orders-0, r…"
  # 11
  - action: ReadMetadata
    choice: { broker: 1, upTo: newest }
    changes:
      followers.1.position: 6 → 7
  # 12
  - action: ReadMetadata
    choice: { broker: 2, upTo: newest }
    changes:
      replicas.2/orders-0.partitionEpoch: 3 → 4
      metadataLog.versions: "− {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 6 → 7
