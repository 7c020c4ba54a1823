# Violated: Every in-sync replica has all records acknowledged with acks=all, unless it lost them on disk. Wrong here: followers truncate to their own high watermark (before KIP-101)
# The trace has 12 steps.
# See it happen: quorate replay traces/cluster/in-sync-replicas-hold-acknowledged-records.yaml

format: quorate-trace/2
property: in-sync-replicas-hold-acknowledged-records
says: "Every in-sync replica has all records acknowledged with acks=all, unless it lost them on disk. Wrong here: followers truncate to their own high watermark (before KIP-101)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0, exists: true } },
    truncation: highWatermark }
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "64:0:0", runs: 205, steps: 6522, shrunkFrom: 16, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 3, isr: [ 2, 3, 1 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.client1>broker2: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
  - action: HandleProduce # 2
    choice: { broker: 2, client: 1 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clientChannels.client1>broker2: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.origins: "{} → {1: [1]}"
  - action: HandleFetch # 3
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
  - action: HandleFetch # 4
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
  - action: HandleFetchResponse # 5
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.1/orders-0.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
  - action: ElectPreferredLeader # 6
    choice: { broker: 2, partition: orders-0 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      budgets.preferredElections: 1 → 0
      controllers.2.task: "none → {kind: writing, transitions: [{partition: orders-0, next: {leader: 1,…"
  - action: HandleFetch # 7
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.leadership.followers.1: 0 → 1
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: no…"
  - action: ServeRequest # 8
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
  - action: HandleFetchResponse # 9
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      replicas.3/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.3/orders-0.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      fetchChannels.broker2>broker3: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: no…"
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
  - action: HandleZooKeeper # 10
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
      controlChannels.broker2>broker3: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017…"
      controlChannels.broker2>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000016, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000016…"
  - action: HandleFetch # 11
    choice: { follower: 3, leader: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.leadership.followers.3: 0 → 1
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.2.orders-0: 0 → 1
      fetchChannels.broker2>broker3: "+ {kind: FetchResponse, partition: orders-0, offset: 1, leaderEpoch: no…"
      fetchChannels.broker3>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: none, last…"
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
  - action: HandleLeaderAndIsr # 12
    choice: { broker: 3, controller: 2 }
    changes:
      replicas.3/orders-0.log: "[{epoch: 0, value: 1}] → []"
      replicas.3/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → []"
      replicas.3/orders-0.leader: 2 → 1
      replicas.3/orders-0.leaderEpoch: 0 → 1
      replicas.3/orders-0.partitionEpoch: 0 → 2
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
      controlChannels.broker2>broker3: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…"
