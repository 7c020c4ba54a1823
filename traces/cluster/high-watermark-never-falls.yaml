# Violated: A leader's high watermark never decreases while it leads, and never exceeds its log end offset. Wrong here: a follower can join the ISR however far it is behind, and the leader then lowers its high watermark
# The trace has 12 steps.
# See it happen: quorate replay traces/cluster/high-watermark-never-falls.yaml

format: quorate-trace/2
property: high-watermark-never-falls
says: "A leader's high watermark never decreases while it leads, and never exceeds its log end offset. Wrong here: a follower can join the ISR however far it is behind, and the leader then lowers its high watermark"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    highWatermark: minimum, lowerMinIsr: atNextChange, isrExpansion: anyFetch, deletionInReassignment: starts,
    reassignmentInDeletion: resumed, leaderlessReassignment: waits, endAtElection: missed }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "15:0:0", runs: 516, steps: 5806, shrunkFrom: 14, shortest: true }
where: { replica: 2/orders-0, highWatermark: 0, before: 1 }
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
  - action: ShrinkIsrOfSlowFollower # 3
    choice: { leader: 2, follower: 1, partition: orders-0 }
    changes:
      budgets.slowFollowers: 1 → 0
      brokers.2.isrUpdates.orders-0: "absent → {unsent: {topicId: 1, leaderEpoch: 0, partitionEpoch: 0, isr: [2]}, i…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2]}"
      controllerRequestChannels.broker2>broker1: "+ {kind: AlterPartition, brokerEpoch: 1000018, partition: orders-0, cha…"
  - action: HandleAlterPartition # 4
    choice: { broker: 2, controller: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      controllers.1.task: "none → {kind: altering, asked: {broker: 2, brokerEpoch: 1000018, partition: …"
      controllerRequestChannels.broker2>broker1: "− {kind: AlterPartition, brokerEpoch: 1000018, partition: orders-0, cha…"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.lastProcessed: 1000021 → 1000022
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000021 → 1000022
  - action: HandleZooKeeper # 6
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000022
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: altering, asked: {broker: 2, brokerEpoch: 1000018, partition: … → none"
      controllers.1.states.orders-0.isr: "[2, 1] → [2]"
      controllers.1.states.orders-0.version: 0 → 1
      controllerRequestChannels.broker1>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1000018, partition: order…"
  - action: HandleAlterPartitionResponse # 7
    choice: { broker: 2, controller: 1 }
    changes:
      brokers.2.isrUpdates.orders-0: "{unsent: {topicId: 1, leaderEpoch: 0, partitionEpoch: 0, isr: [2]}, i… → absent"
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.leadership.isr: "[2, 1] → [2]"
      replicas.2/orders-0.leadership.pending: "{isr: [2]} → none"
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.2.orders-0: 0 → 1
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      controllerRequestChannels.broker1>broker2: "− {kind: AlterPartitionResponse, brokerEpoch: 1000018, partition: order…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
  - action: HandleFetch # 8
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      brokers.2.isrUpdates.orders-0: "absent → {unsent: {topicId: 1, leaderEpoch: 0, partitionEpoch: 1, isr: [2, 1]}…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2, 1]}"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
      controllerRequestChannels.broker2>broker1: "+ {kind: AlterPartition, brokerEpoch: 1000018, partition: orders-0, cha…"
  - action: HandleAlterPartition # 9
    choice: { broker: 2, controller: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      controllers.1.task: "none → {kind: altering, asked: {broker: 2, brokerEpoch: 1000018, partition: …"
      controllerRequestChannels.broker2>broker1: "− {kind: AlterPartition, brokerEpoch: 1000018, partition: orders-0, cha…"
  - action: ServeRequest # 10
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [2, 1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [2, 1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000023
      servers.1.lastProcessed: 1000022 → 1000023
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 11
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000022 → 1000023
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: altering, asked: {broker: 2, brokerEpoch: 1000018, partition: … → none"
      controllers.1.states.orders-0.isr: "[2] → [2, 1]"
      controllers.1.states.orders-0.version: 1 → 2
      controllerRequestChannels.broker1>broker2: "+ {kind: AlterPartitionResponse, brokerEpoch: 1000018, partition: order…"
  - action: HandleAlterPartitionResponse # 12
    choice: { broker: 2, controller: 1 }
    changes:
      brokers.2.isrUpdates.orders-0: "{unsent: {topicId: 1, leaderEpoch: 0, partitionEpoch: 1, isr: [2, 1]}… → absent"
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership.isr: "[2] → [2, 1]"
      replicas.2/orders-0.leadership.pending: "{isr: [2, 1]} → none"
      checkpoints.2.orders-0: 1 → 0
      controllerRequestChannels.broker1>broker2: "− {kind: AlterPartitionResponse, brokerEpoch: 1000018, partition: order…"
