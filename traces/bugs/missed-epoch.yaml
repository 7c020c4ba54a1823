# missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated.
# 1. Broker 1 is the preferred leader, and is elected in place of broker 2. Soon after, it is fenced, and broker 2 is elected again.
# 2. Broker 1 reads that it leads. Broker 2 has not read any of this, and appends a record. Broker 3 replicates the record and broker 1 does not, so the record waits.
# 3. Broker 2 reads both elections as one change. It was the leader before and is the leader now, so it keeps the positions of its followers. Without broker 1 in the ISR, the record counts as replicated by all, and is acknowledged.
# 4. Broker 3 reads only the first election. It follows broker 1, and truncates the record. It is in the ISR, and may lead next.
# Fixed: No fix is known, because the bug is unreported. In the model, a leader that missed an epoch forgets how far its followers have replicated.
#
# Violated: missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/missed-epoch.yaml

format: quorate-trace/2
property: in-sync-replicas-hold-acknowledged-records
says: "missed-epoch: A leader that missed another leader's epoch relies on outdated follower positions, and acknowledges a record that one of its followers has truncated."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetches, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 2909, depth: 8, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 3, isr: [ 2, 3 ] }
steps:
  - action: ElectPreferredLeader # 1
    choice: { partition: orders-0 }
    changes:
      budgets.preferredElections: 1 → 0
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSto…"
  - action: ExpireSession # 2
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 10, metadata: {brokers: {1: {epoch: 6, isFenced: true, isSto…"
      controller.sessions: "[2, 3, 1] → [2, 3]"
  - action: CommitMetadata # 3
    choice: {}
    changes:
      metadataLog.committed: 8 → 10
  - action: ReadMetadata # 4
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
  - action: Produce # 5
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.{2/orders-0,3/orders-0}.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.leadership.followers.3: 0 → 1
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      replicas.3/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker3>broker2.0.offset: 0 → 1
      fetchChannels.broker3>broker2.0.lastFetchedEpoch: none → 1
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: ReadMetadata # 6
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
      replicas.3/orders-0.fetcher.state: fetching → fenced
      replicas.3/orders-0.fetcher.awaiting: true → false
      checkpoints.2.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      followers.2.position: 8 → 10
  - action: ReadMetadata # 7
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
