# Violated: missed-epoch: A leader that missed an epoch acknowledges a record that the next leader has truncated.
# The trace has 17 steps.
# See it happen: quorate replay traces/real/missed-epoch.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "missed-epoch: A leader that missed an epoch acknowledges a record that the next leader has truncated."
model: kraft
baseline: defaults-2026
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  inFlight: kept
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 2, slowFollowers: 0, records: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, controllerFailovers: 0 }
found: { by: hand }
where: { partition: orders-0, offset: 0, record: 1, broker: 3, leaderEpoch: 4 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      counters.records: 0 → 1
      budgets.records: 1 → 0
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 2
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: HandleFetchResponse # 3
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      replicas.3/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.3/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      fetchChannels.broker2>broker3: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
  - action: HandleFetch # 4
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.leadership.followers.3: 0 → 1
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 1,…"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
  - action: ElectPreferredLeader # 5
    choice: { partition: orders-0 }
    changes:
      budgets.preferredElections: 1 → 0
      metadataLog.versions: "+ {offset: 9, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSto…"
  - action: CommitMetadata # 6
    choice: {}
    changes:
      metadataLog.committed: 8 → 9
  - action: ReadMetadata # 7
    choice: { broker: 1, upTo: newest }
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
  - action: ReadMetadata # 8
    choice: { broker: 3, upTo: newest }
    changes:
      metadata.3.partitions.orders-0.leader: 2 → 1
      metadata.3.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.3/orders-0.leader: 2 → 1
      replicas.3/orders-0.leaderEpoch: 1 → 2
      replicas.3/orders-0.partitionEpoch: 3 → 4
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
      followers.3.position: 8 → 9
  - action: HandleFetch # 9
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 2,…"
      fetchChannels.broker3>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
  - action: HandleFetchResponse # 10
    choice: { follower: 3, leader: 1, partition: orders-0 }
    changes:
      replicas.3/orders-0.log: "[{epoch: 1, value: 1}] → []"
      replicas.3/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      fetchChannels.broker1>broker3: "− {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 2,…"
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
  - action: ShutDownBroker # 11
    choice: { broker: 1 }
    changes:
      brokers.1.shutdown: "none → {attempts: 0, asked: none}"
      budgets.controlledShutdowns: 2 → 1
  - action: SendHeartbeat # 12
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 10, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSt…"
      controller.stopping: "{} → {1: 10}"
  - action: CommitMetadata # 13
    choice: {}
    changes:
      metadataLog.committed: 9 → 10
  - action: ReadMetadata # 14
    choice: { broker: 2, upTo: newest }
    changes:
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 3
      replicas.2/orders-0.epochs: "+ {epoch: 3, startOffset: 1}"
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.leaderEpoch: 1 → 3
      replicas.2/orders-0.partitionEpoch: 3 → 5
      replicas.2/orders-0.leadership.isr: "[2, 3, 1] → [2, 3]"
      replicas.2/orders-0.leadership.startOffset: 0 → 1
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      replicas.2/orders-0.leadership.followerEpochs: "{1: 6, 3: 2} → absent"
      checkpoints.2.orders-0: 0 → 1
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.thinAcknowledgements: "+ {partition: orders-0, offset: 0, holders: 1, required: 2}"
      metadataLog.versions: "− {offset: 8, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSto…"
      followers.2.position: 8 → 10
  - action: ShutDownBroker # 15
    choice: { broker: 2 }
    changes:
      brokers.2.shutdown: "none → {attempts: 0, asked: none}"
      budgets.controlledShutdowns: 1 → 0
  - action: SendHeartbeat # 16
    choice: { broker: 2 }
    changes:
      metadataLog.versions: "+ {offset: 11, metadata: {brokers: {1: {epoch: 6, isFenced: false, isSt…"
      controller.stopping: "{1: 10} → {1: 10, 2: 11}"
  - action: CommitMetadata # 17
    choice: {}
    changes:
      metadataLog.committed: 10 → 11
