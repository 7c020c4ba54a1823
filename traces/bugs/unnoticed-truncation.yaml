# unnoticed-truncation: After an unclean election, a consumer does not notice that records it has read were replaced by records of an older leader epoch.
# 1. The leader appends a record, and crashes before it is replicated. The next leader appends another record at that offset, and a consumer reads it.
# 2. That leader crashes too, and an unclean election brings the first one back. It lacks the epoch of the consumer's record, so it responds with the end of an older epoch.
# 3. That end is not before the consumer's position, so the consumer keeps reading. It never sees the first record, and does not learn that the second one is gone.
# Fixed: No fix is known. In the model, the consumer treats an older epoch in the response as a truncation, and resets its offset.
#
# Violated: unnoticed-truncation: After an unclean election, a consumer does not notice that records it has read were replaced by records of an older leader epoch.
# The trace has 14 steps.
# See it happen: quorate replay traces/bugs/unnoticed-truncation.yaml

format: quorate-trace/2
property: consumers-notice-truncation
says: "unnoticed-truncation: After an unclean election, a consumer does not notice that records it has read were replaced by records of an older leader epoch."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ "1" ], lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, slowFollowers: 0, records: 3, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, uncleanElections: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 48220, depth: 15, shortest: true }
where: { client: client1, partition: orders-0, offset: 1, record: 3 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      counters.records: 0 → 1
      budgets.records: 3 → 2
      history.origins: "{} → {1: [1]}"
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 2 → 1
      followers.1.position: 4 → none
  - action: ExpireLostSession # 3
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: RequestMetadata # 4
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2] → [2]"
      clients.client1.metadata.partitions.orders-0.leader: 1 → 2
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 2
  - action: RestartBroker # 5
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: RegisterBroker # 6
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 6
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 2}"
      metadata.2.brokers: "[2] → [1, 2]"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.leader: none → 2
      replicas.1/orders-0.leaderEpoch: -1 → 2
      replicas.1/orders-0.partitionEpoch: -1 → 2
      replicas.1/orders-0.replicas: "[] → [1, 2]"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
      metadataLog.versions.0.offset: 5 → 7
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.committed: 5 → 7
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 7
      followers.2.position: 5 → 7
  - action: Produce # 7
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 2, value: 2}]"
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      counters.records: 1 → 2
      budgets.records: 2 → 1
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
  - action: Consume # 8
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.positions.orders-0: 0 → 1
      clients.client1.lastEpochs: "{} → {orders-0: 2}"
      history.consumed.orders-0: "absent → [{topicId: 1, offset: 0, value: 2}]"
      history.lastRead.client1/orders-0: "absent → {topicId: 1, offset: 0, value: 2}"
  - action: CrashBroker # 9
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 2 → -1
      replicas.2/orders-0.partitionEpoch: 2 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe… → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 7 → none
  - action: ExpireLostSession # 10
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leader: 2 → none
      metadata.1.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.leader: 2 → none
      replicas.1/orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.fetcher.awaiting: true → false
      metadataLog.versions.0.offset: 7 → 8
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 7 → 8
      controller.sessions: "[2, 1] → [1]"
      followers.1.position: 7 → 8
  - action: ElectUncleanLeader # 11
    choice: { partition: orders-0 }
    changes:
      metadata.1.partitions.orders-0.leader: none → 1
      metadata.1.partitions.orders-0.leaderEpoch: 3 → 4
      replicas.1/orders-0.epochs: "+ {epoch: 4, startOffset: 1}"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: 3 → 4
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 1, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: false} → none"
      checkpoints.1.orders-0: 0 → 1
      budgets.uncleanElections: 1 → 0
      history.affected: "absent → {1/orders-0/0/2: {topicId: 1, partition: orders-0, offset: 0, causes:…"
      history.uncleanEpochs: "absent → {1/orders-0: 4}"
      history.uncleanLogEnds: "absent → {1/orders-0: 1}"
      metadataLog.versions.0.offset: 8 → 9
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 8 → 9
      followers.1.position: 8 → 9
  - action: RequestMetadata # 12
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[2] → [1]"
      clients.client1.metadata.partitions.orders-0.leader: 2 → 1
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 2 → 4
  - action: Produce # 13
    choice: { client: 1, partition: orders-0, acks: "1" }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 4, value: 3}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      counters.records: 2 → 3
      budgets.records: 1 → 0
      history.origins: "{1: [1], 2: [1]} → {1: [1], 2: [1], 3: [1]}"
  - action: Consume # 14
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.positions.orders-0: 1 → 2
      clients.client1.lastEpochs.orders-0: 2 → 4
      history.consumed.orders-0: "+ {topicId: 1, offset: 1, value: 3}"
      history.lastRead.client1/orders-0.offset: 0 → 1
      history.lastRead.client1/orders-0.value: 2 → 3
      history.unnoticed: "+ {topicId: 1, offset: 1, value: 3, partition: orders-0, client: client…"
