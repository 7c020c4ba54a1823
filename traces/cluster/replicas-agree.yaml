# Violated: Replicas of a partition agree on every record below their high watermarks, unless an in-sync replica lost data on disk. Wrong here: followers do not truncate
# The trace has 18 steps.
# See it happen: quorate replay traces/cluster/replicas-agree.yaml

format: quorate-trace/2
property: replicas-agree
says: "Replicas of a partition agree on every record below their high watermarks, unless an in-sync replica lost data on disk. Wrong here: followers do not truncate"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    truncation: none }
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 3, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "7:0:0", runs: 407, steps: 15321, shrunkFrom: 34, searchedTo: 12 }
where: { partition: orders-0, offset: 0, broker1: { epoch: 1, value: 2 }, broker2: { epoch: 0, value: 1 } }
steps:
  - action: ElectPreferredLeader # 1
    choice: { broker: 2, partition: orders-0 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      budgets.preferredElections: 1 → 0
      controllers.2.task: "none → {kind: writing, transitions: [{partition: orders-0, next: {leader: 1,…"
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 3 → 2
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.client1>broker2: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
  - action: HandleProduce # 3
    choice: { broker: 2, client: 1 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clientChannels.client1>broker2: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.origins: "{} → {1: [1]}"
  - action: ServeRequest # 4
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.lastProcessed: 1000022 → 1000023
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 5
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000022 → 1000023
      zkClients.broker2.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.2.states.orders-0.leader: 2 → 1
      controllers.2.states.orders-0.leaderEpoch: 0 → 1
      controllers.2.states.orders-0.version: 1 → 2
      controlChannels.broker2>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000021, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000021…"
      controlChannels.broker2>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
      controlChannels.broker2>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000016, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000016…"
  - action: HandleLeaderAndIsr # 6
    choice: { broker: 1, controller: 2 }
    changes:
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      replicas.1/orders-0.leader: 2 → 1
      replicas.1/orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0.partitionEpoch: 0 → 2
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      controlChannels.broker2>broker1: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000021, partit…"
  - action: HandleLeaderAndIsr # 7
    choice: { broker: 2, controller: 2 }
    changes:
      replicas.2/orders-0.leader: 2 → 1
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: NOT_LEA…"
      controlChannels.broker2>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000016, partit…"
  - action: HandleProduceResponse # 8
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.broker2>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: NOT_LEA…"
  - action: RequestMetadata # 9
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 2}"
      clientChannels.client1>broker2: "[] → [{kind: Metadata}]"
  - action: HandleUpdateMetadata # 10
    choice: { broker: 2, controller: 2 }
    changes:
      metadata.2.partitions.orders-0.leader: 2 → 1
      metadata.2.partitions.orders-0.leaderEpoch: 0 → 1
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000016, cont…"
  - action: HandleMetadata # 11
    choice: { broker: 2, client: 1 }
    changes:
      clientChannels.broker2>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1, 2, 3], partitions: {…"
      clientChannels.client1>broker2: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 12
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0.leader: 2 → 1
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 0 → 1
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 2} → none"
      clientChannels.broker2>client1: "− {kind: MetadataResponse, metadata: {brokers: [1, 2, 3], partitions: {…"
  - action: Produce # 13
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 2 → 1
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all}"
      counters.records: 1 → 2
  - action: HandleProduce # 14
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 2}]"
      replicas.1/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 2}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 2, acks: all}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
  - action: HandleFetch # 15
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.leadership.followers.2: none → 1
      replicas.1/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 2}"
      checkpoints.1.orders-0: 0 → 1
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: no…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 2}]"
  - action: HandleFetchResponse # 16
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "[{kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, las… → [{kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, las…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
  - action: HandleFetch # 17
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: no…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
  - action: HandleFetchResponse # 18
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      fetchChannels.broker1>broker2: "[{kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, las… → [{kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, las…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
