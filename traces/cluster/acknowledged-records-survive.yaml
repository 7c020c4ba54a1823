# Violated: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk. With KRaft, that includes a last known leader elected because no replica is eligible. Wrong here: a replica outside the ISR can become the leader
# The trace has 13 steps.
# See it happen: quorate replay traces/cluster/acknowledged-records-survive.yaml

format: quorate-trace/2
property: acknowledged-records-survive
says: "A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk. With KRaft, that includes a last known leader elected because no replica is eligible. Wrong here: a replica outside the ISR can become the leader"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    uncleanElection: "on" }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "75:0:0", runs: 576, steps: 19289, shrunkFrom: 16, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 1, leaderEpoch: 1 }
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
  - action: CrashBroker # 8
    choice: { broker: 2 }
    changes:
      servers.1.connections.broker2: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      zkClients.broker2.alive: true → false
      zkClients.broker2.phase: connected → disconnected
      zkClients.broker2.server: 1 → none
      zkClients.broker2.session: 1000015 → none
      zkClients.broker2.lastZxidSeen: 1000020 → 0
      zkClients.broker2.watches.child:/config/changes: 1000008 → absent
      zkClients.broker2.watches.data:/controller: 1000020 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 1000018 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.highWatermark: 1 → 0
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2], pending: none, startOffset: 0, followe… → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  - action: ExpireLostSession # 9
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000023
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000023
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000022 → 1000023
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 10
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: 1000019 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.task: "none → {kind: reading, event: brokers, partitions: [orders-0]}"
  - action: ServeRequest # 11
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: HandleZooKeeper # 12
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000022 → 1000023
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000023
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.1.task.kind: reading → writing
      controllers.1.task.event: brokers → absent
      controllers.1.task.partitions: "[orders-0] → absent"
      controllers.1.task.transitions: "absent → [{partition: orders-0, next: {leader: 1, isr: [1], leaderEpoch: 1, co…"
      controllers.1.live: "{1: 1000017, 2: 1000018, 3: 1000019} → {1: 1000017, 3: 1000019}"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: ServeRequest # 13
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000024
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2] → [1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000024
      servers.1.lastProcessed: 1000023 → 1000024
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000023 → 1000024
