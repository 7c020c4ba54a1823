# Violated: Once faults stop, the ISR of a partition with a leader has all running replicas, and only replicas. They have the leader's log and high watermark. Wrong here: the controller sends each request only once (KAFKA-1187)
# The trace has 4 steps, and 7 after faults stop.
# See it happen: quorate replay traces/cluster/replicas-catch-up.yaml

format: quorate-trace/2
property: replicas-catch-up
says: "Once faults stop, the ISR of a partition with a leader has all running replicas, and only replicas. They have the leader's log and high watermark. Wrong here: the controller sends each request only once (KAFKA-1187)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    alterPartitionConflict: comparedAgain, controlRetry: never }
  inFlight: dropped
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 1, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "75:0:0", runs: 431, steps: 7131, shrunkFrom: 11 }
where: { what: a living replica out of sync, partition: orders-0, broker: 1, leader: 1, isr: [ 2, 1 ] }
steps:
  - action: ElectPreferredLeader # 1
    choice: { broker: 2, partition: orders-0 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      budgets.preferredElections: 1 → 0
      controllers.2.task: "none → {kind: writing, transitions: [{partition: orders-0, next: {leader: 1,…"
  - action: ServeRequest # 2
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000020 → 1000021
      servers.1.snapshotZxid: 1000020 → 1000021
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000020 → 1000021
      servers.1.lastProcessed: 1000020 → 1000021
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000020 → 1000021
  - action: HandleZooKeeper # 3
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000020 → 1000021
      zkClients.broker2.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.2.states.orders-0.leader: 2 → 1
      controllers.2.states.orders-0.leaderEpoch: 0 → 1
      controllers.2.states.orders-0.version: 1 → 2
      controlChannels.broker2>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000019, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019…"
      controlChannels.broker2>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000015, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000015…"
  - action: CutLink # 4
    choice: { from: broker2, to: broker1, inFlight: dropped }
    changes:
      links.broker2>broker1: true → false
      budgets.cuts: 1 → 0
      controlChannels.broker2>broker1: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000019, partit…  − {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019…"
healing:
  - action: HandleLeaderAndIsr # 1
    choice: { broker: 2, controller: 2 }
    changes:
      replicas.2/orders-0.leader: 2 → 1
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controlChannels.broker2>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000015, partit…"
  - action: HandleUpdateMetadata # 2
    choice: { broker: 2, controller: 2 }
    changes:
      metadata.2.partitions.orders-0.leader: 2 → 1
      metadata.2.partitions.orders-0.leaderEpoch: 0 → 1
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000015, cont…"
  - action: HandleFetch # 3
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HealLink # 4
    choice: { from: broker2, to: broker1 }
    changes:
      links.broker2>broker1: false → true
  - action: HandleFetch # 5
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
  - action: HandleFetchResponse # 6
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.state: fetching → fenced
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleFetchResponse # 7
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      replicas.2/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
