# Violated: A record acknowledged with acks=all stays on some replica, and every later leader has it, unless an unclean election or more faults than min.insync.replicas tolerates have cost that record. Wrong here: a broker that has lost its unflushed records stays eligible
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/acknowledged-records-are-durable.yaml

format: quorate-trace/2
property: acknowledged-records-are-durable
says: "A record acknowledged with acks=all stays on some replica, and every later leader has it, unless an unclean election or more faults than min.insync.replicas tolerates have cost that record. Wrong here: a broker that has lost its unflushed records stays eligible"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    lastOtherVoter: checked, removedLastLeader: skipped, elrAfterReassignment: onlyReplicas,
    lastLeaderOnMinIsrChange: cleared, uncleanStop: unnoticed, knownChange: keepsPending, isrAnswers: afterMetadata,
    replicaDirectories: tracked, secondReassignment: replaces, endAtElection: noticed }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, controlledShutdowns: 1, lostTails: 1, slowFollowers: 0,
    records: 1, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0, freeReassignments: 0,
    memberChanges: 0, secondBrokers: 0 }
found: { by: random, seed: 1, path: "147:0:0", runs: 648, steps: 4674, shrunkFrom: 8, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 3 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.{1/orders-0,2/orders-0}.log: "[] → [{epoch: 1, value: 1}]"
      replicas.{1/orders-0,2/orders-0}.highWatermark: 0 → 1
      replicas.1/orders-0.leadership.followers.2: 0 → 1
      replicas.2/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      checkpoints.{1,2}.orders-0: 0 → 1
      fetchChannels.broker2>broker1.0.offset: 0 → 1
      fetchChannels.broker2>broker1.0.lastFetchedEpoch: none → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: ShutDownBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership.isr: "[2, 1] → [1]"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 1] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 6
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 4 → 6
      followers.2.position: 4 → none
      followers.2.stoppedCleanly: none → 2
  - action: CrashBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 2 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      history.failedBrokers: absent → [1]
      followers.1.position: 6 → none
  - action: RestartBrokerWithoutTail # 4
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
      replicas.1/orders-0.log: "[{epoch: 1, value: 1}] → []"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      budgets.lostTails: 1 → 0
      history.atRisk: "{} → {1/orders-0: 0}"
      history.lostEpochs: "{} → {1/1/orders-0: 1}"
      history.lossy: "[] → [1]"
      history.affected: "absent → {1/orders-0/0/1: {topicId: 1, partition: orders-0, offset: 0, causes:…"
  - action: ExpireLostSession # 5
    choice: { broker: 1 }
    changes:
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 6 → 7
      controller.sessions: "[1] → []"
  - action: RegisterBroker # 6
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 8
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 2}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 3}"
      replicas.1/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: -1 → 3
      replicas.1/orders-0.partitionEpoch: -1 → 4
      replicas.1/orders-0.replicas: "[] → [2, 1]"
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      checkpoints.1.orders-0: 1 → 0
      history.lossy: "[1] → []"
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 8
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 7 → 9
      controller.sessions: "[] → [1]"
      followers.1.position: none → 9
