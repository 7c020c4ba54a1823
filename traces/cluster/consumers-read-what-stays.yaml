# Violated: After a consumer has read a record, every later read at the same offset returns the same record, unless the topic was recreated or an in-sync replica lost data on disk. Wrong here: consumers read to the end of the leader's log
# The trace has 7 steps.
# See it happen: quorate replay traces/cluster/consumers-read-what-stays.yaml

format: quorate-trace/2
property: consumers-read-what-stays
says: "After a consumer has read a record, every later read at the same offset returns the same record, unless the topic was recreated or an in-sync replica lost data on disk. Wrong here: consumers read to the end of the leader's log"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumerReads: logEnd }
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "7:0:0", runs: 49, steps: 1000, shrunkFrom: 7, shortest: true }
where: { partition: orders-0, offset: 0, read: 1, leader: 1, now: null }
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
      budgets.records: 1 → 0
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
  - action: Consume # 4
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.outstanding.consumer: "none → {kind: Fetch, broker: 2, partition: orders-0, offset: 0}"
      clientChannels.client1>broker2: "+ {kind: ConsumerFetch, partition: orders-0, offset: 0, leaderEpoch: 0}"
  - action: HandleConsumerFetch # 5
    choice: { broker: 2, client: 1 }
    changes:
      clientChannels.broker2>client1: "+ {kind: ConsumerFetchResponse, partition: orders-0, offset: 0, result:…"
      clientChannels.client1>broker2: "− {kind: ConsumerFetch, partition: orders-0, offset: 0, leaderEpoch: 0}"
  - action: HandleConsumerFetchResponse # 6
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.outstanding.consumer: "{kind: Fetch, broker: 2, partition: orders-0, offset: 0} → none"
      clients.client1.positions.orders-0: 0 → 1
      clients.client1.lastEpochs: "{} → {orders-0: 0}"
      clientChannels.broker2>client1: "− {kind: ConsumerFetchResponse, partition: orders-0, offset: 0, result:…"
      history.consumed.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.lastRead.client1/orders-0: "absent → {topicId: 1, offset: 0, value: 1}"
  - action: ServeRequest # 7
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
