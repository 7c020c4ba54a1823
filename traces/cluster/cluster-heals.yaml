# Violated: Once faults stop, the cluster recovers. Wrong here: the controller does not notice a broker that has restarted between two reads (KAFKA-7235)
# The trace has 6 steps, and 12 after faults stop.
# See it happen: quorate replay traces/cluster/cluster-heals.yaml

format: quorate-trace/2
property: cluster-heals
says: "Once faults stop, the cluster recovers. Wrong here: the controller does not notice a broker that has restarted between two reads (KAFKA-7235)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    bounceDetection: "off" }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "22:0:0", runs: 163, steps: 2471, shrunkFrom: 16 }
where: { what: a partition without a leader, partition: orders-0, leader: 2, isr: [ 2, 1 ], replicas: [ 2, 1 ] }
steps:
  - action: CrashBroker # 1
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
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  - action: RestartBroker # 2
    choice: { broker: 2 }
    changes:
      zkClients.broker2.alive: false → true
      brokers.2.status: crashed → up
  - action: ExpireLostSession # 3
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      history.zkCompacted: 1000021 → 1000022
  - action: ConnectToZooKeeper # 4
    choice: { broker: 2, server: 1 }
    changes:
      zkClients.broker2.phase: disconnected → connecting
      zkClients.broker2.server: none → 1
      zkChannels.broker2>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.sessions.1000023: "absent → {client: broker2}"
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.sessions.1000023: "absent → {client: broker2}"
      servers.1.lastProcessed: 1000022 → 1000023
      servers.1.connections.broker2: "absent → {session: 1000023, dataWatches: [], childWatches: []}"
      zkChannels.broker2>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>broker2: "+ {kind: ConnectResponse, session: 1000023}"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 6
    choice: { broker: 2 }
    changes:
      zkClients.broker2.phase: connecting → connected
      zkClients.broker2.session: none → 1000023
      zkClients.broker2.pending: "[] → [{purpose: {kind: register}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "− {kind: ConnectResponse, session: 1000023}"
healing:
  - action: ServeRequest # 1
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.snapshot.nodes./brokers/ids.creates: 3 → 4
      servers.1.snapshot.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.tree.nodes./brokers/ids.creates: 3 → 4
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.lastProcessed: 1000023 → 1000024
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      history.zkCompacted: 1000023 → 1000024
  - action: HandleZooKeeper # 2
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: 1000019 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.task: "none → {kind: reading, event: brokers, partitions: [orders-0]}"
  - action: ServeRequest # 3
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: HandleZooKeeper # 4
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 0 → 1000024
      zkClients.broker2.pending: "[{purpose: {kind: register}}] → [{purpose: {kind: topicConfigs}}, {purpose: {kind: controllerLookup}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      brokers.2.brokerEpoch: none → 1000024
      brokers.2.registeredSession: none → 1000023
  - action: RetryFetch # 5
    choice: { follower: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  - action: HandleFetch # 6
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleFetchResponse # 7
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: ServeRequest # 8
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.childWatches: "[] → [/config/changes]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: getChildren, path: /config/changes,…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /config/changes, children…"
  - action: HandleZooKeeper # 9
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000024
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000024
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.1.task: "{kind: reading, event: brokers, partitions: [orders-0]} → none"
      controllers.1.live.2: 1000018 → 1000024
  - action: HandleZooKeeper # 10
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: topicConfigs}}"
      zkClients.broker2.watches: "{} → {child:/config/changes: 1000008}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /config/changes, children…"
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
  - action: ServeRequest # 11
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 12
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: absent → 1000020
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
