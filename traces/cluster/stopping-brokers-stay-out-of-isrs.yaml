# Violated: No broker joins an ISR while the last elected controller is shutting it down. Wrong here: a controller accepts an ISR with a broker that is shutting down (before KAFKA-14140)
# The trace has 9 steps.
# See it happen: quorate replay traces/cluster/stopping-brokers-stay-out-of-isrs.yaml

format: quorate-trace/2
property: stopping-brokers-stay-out-of-isrs
says: "No broker joins an ISR while the last elected controller is shutting it down. Wrong here: a controller accepts an ISR with a broker that is shutting down (before KAFKA-14140)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    ineligibleReplicas: accepted }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "27:0:0", runs: 294, steps: 9754, shrunkFrom: 11, shortest: true }
where: { partition: orders-0, broker: 2, isr: [ 1, 2 ], before: [ 1 ] }
steps:
  - action: ShutDownBroker # 1
    choice: { broker: 2 }
    changes:
      budgets.controlledShutdowns: 1 → 0
      brokers.2.shutdown: "none → {attempts: 2, asked: 1}"
      controllerRequestChannels.broker2>broker1: "+ {kind: ControlledShutdown, brokerEpoch: 1000018}"
  - action: HandleControlledShutdown # 2
    choice: { broker: 2, controller: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      controllers.1.task: "none → {kind: writing, transitions: [{partition: orders-0, next: {leader: 1,…"
      controllers.1.shuttingDown: "[] → [2]"
      controllers.1.leaving: "none → {broker: 2, brokerEpoch: 1000018}"
      controllerRequestChannels.broker2>broker1: "− {kind: ControlledShutdown, brokerEpoch: 1000018}"
  - action: ServeRequest # 3
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.lastProcessed: 1000021 → 1000022
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000021 → 1000022
  - action: HandleZooKeeper # 4
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000022
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.1.leaving: "{broker: 2, brokerEpoch: 1000018} → none"
      controllers.1.states.orders-0.leader: 2 → 1
      controllers.1.states.orders-0.isr: "[2, 1] → [1]"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      controlChannels.broker1>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000018, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000018…"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017…"
      controllerRequestChannels.broker1>broker2: "+ {kind: ControlledShutdownResponse, brokerEpoch: 1000018, remaining: […"
  - action: HandleLeaderAndIsr # 5
    choice: { broker: 1, controller: 1 }
    changes:
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      replicas.1/orders-0.leader: 2 → 1
      replicas.1/orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0.partitionEpoch: 0 → 1
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 1, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      controlChannels.broker1>broker1: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…"
  - action: HandleLeaderAndIsr # 6
    choice: { broker: 2, controller: 1 }
    changes:
      replicas.2/orders-0.leader: 2 → 1
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controlChannels.broker1>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000018, partit…"
  - action: HandleFetch # 7
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      brokers.1.isrUpdates.orders-0: "absent → {unsent: {topicId: 1, leaderEpoch: 1, partitionEpoch: 1, isr: [1, 2]}…"
      replicas.1/orders-0.leadership.pending: "none → {isr: [1, 2]}"
      replicas.1/orders-0.leadership.followers.2: none → 0
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllerRequestChannels.broker1>broker1: "+ {kind: AlterPartition, brokerEpoch: 1000017, partition: orders-0, cha…"
  - action: HandleAlterPartition # 8
    choice: { broker: 1, controller: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      controllers.1.task: "none → {kind: altering, asked: {broker: 1, brokerEpoch: 1000017, partition: …"
      controllerRequestChannels.broker1>broker1: "− {kind: AlterPartition, brokerEpoch: 1000017, partition: orders-0, cha…"
  - action: ServeRequest # 9
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1] → [1, 2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1] → [1, 2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.lastProcessed: 1000022 → 1000023
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000022 → 1000023
