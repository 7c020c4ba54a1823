# Violated: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk, with more faults than the partition tolerates
# The trace has 5 steps.
# See it happen: npm run -s quorate -- replay t2/acknowledged-records-survive.yaml --module majority.mjs

property: acknowledged-records-survive
says: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk, with more faults than the partition tolerates
model: kraft
module: { file: majority.mjs, rules: [ acknowledge ], properties: [] }
scenario: spec/scenarios/kraft.yaml
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints, elections ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0, freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: random, seed: 1, runs: 101, steps: 4350, shrunkFrom: 14, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 2 }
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
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: 1,…"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 1, lastFet…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.skippedProperties: absent → [eligible-replicas-are-complete, in-sync-replicas-hold-acknowledged-r…
  - action: ElectPreferredLeader # 5
    choice: { partition: orders-0 }
    changes:
      metadata.{1,2,3}.partitions.orders-0.leader: 2 → 1
      metadata.{1,2,3}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.{1/orders-0,2/orders-0,3/orders-0}.leader: 2 → 1
      replicas.{1/orders-0,2/orders-0,3/orders-0}.leaderEpoch: 1 → 2
      replicas.{1/orders-0,2/orders-0,3/orders-0}.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2, 3, 1], pending: none, startOffset: 0, f…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 3, 1], pending: none, startOffset: 0, f… → none"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.{broker2>broker1,broker3>broker1}: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 2, lastFet…"
      budgets.preferredElections: 1 → 0
      metadataLog.versions.0.offset: 8 → 9
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 8 → 9
      followers.{1,2,3}.position: 8 → 9
