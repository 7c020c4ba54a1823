# Violated: Once faults stop, every broker gives a new client the same complete list of brokers and partition leaders. Topics that are being deleted do not count. Wrong here: a broker that starts gets no metadata
# The trace has 1 step, and 39 after faults stop.
# See it happen: quorate replay traces/cluster/bootstrap-answers-agree.yaml

format: quorate-trace/2
property: bootstrap-answers-agree
says: "Once faults stop, every broker gives a new client the same complete list of brokers and partition leaders. Topics that are being deleted do not count. Wrong here: a broker that starts gets no metadata"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    startupMetadata: none }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "1:0:0", runs: 2, steps: 62, shrunkFrom: 22 }
where: { broker: 2, answers: { brokers: [], leaders: {} },
    expected: { brokers: [ 1, 2, 3 ], leaders: { orders-0: 1@1 } } }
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
healing:
  - action: ExpireLostSession # 1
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
  - action: RestartBroker # 4
    choice: { broker: 2 }
    changes:
      zkClients.broker2.alive: false → true
      brokers.2.status: crashed → up
  - action: ConnectToZooKeeper # 5
    choice: { broker: 2, server: 1 }
    changes:
      zkClients.broker2.phase: disconnected → connecting
      zkClients.broker2.server: none → 1
      zkChannels.broker2>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 6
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
  - action: HandleZooKeeper # 7
    choice: { broker: 2 }
    changes:
      zkClients.broker2.phase: connecting → connected
      zkClients.broker2.session: none → 1000023
      zkClients.broker2.pending: "[] → [{purpose: {kind: register}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "− {kind: ConnectResponse, session: 1000023}"
  - action: RetryFetch # 8
    choice: { follower: 1, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
  - action: HandleFetch # 9
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleFetchResponse # 10
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleZooKeeper # 11
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000022
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000022
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.1.task.kind: reading → writing
      controllers.1.task.event: brokers → absent
      controllers.1.task.partitions: "[orders-0] → absent"
      controllers.1.task.transitions: "absent → [{partition: orders-0, next: {leader: 1, isr: [1], leaderEpoch: 1, co…"
      controllers.1.live: "{1: 1000017, 2: 1000018, 3: 1000019} → {1: 1000017, 3: 1000019}"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleUpdateMetadata # 12
    choice: { broker: 1, controller: 1 }
    changes:
      metadata.1.brokers: "[1, 2, 3] → [1, 3]"
      controlChannels.broker1>broker1: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleUpdateMetadata # 13
    choice: { broker: 3, controller: 1 }
    changes:
      metadata.3.brokers: "[1, 2, 3] → [1, 3]"
      controlChannels.broker1>broker3: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
  - action: ServeRequest # 14
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000024
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000024
      servers.1.lastProcessed: 1000023 → 1000024
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000023 → 1000024
  - action: ServeRequest # 15
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000022 → 1000025
      servers.1.snapshot.nodes./brokers/ids.creates: 3 → 4
      servers.1.snapshot.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000025, mzxid: 1000025, pzxid…"
      servers.1.snapshotZxid: 1000024 → 1000025
      servers.1.tree.nodes./brokers/ids.pzxid: 1000022 → 1000025
      servers.1.tree.nodes./brokers/ids.creates: 3 → 4
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000025, mzxid: 1000025, pzxid…"
      servers.1.lastProcessed: 1000024 → 1000025
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: create, path: /brokers/ids/2, data:…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      history.zkCompacted: 1000024 → 1000025
  - action: HandleZooKeeper # 16
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 0 → 1000025
      zkClients.broker2.pending: "[{purpose: {kind: register}}] → [{purpose: {kind: topicConfigs}}, {purpose: {kind: controllerLookup}}]"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/ids/2, version: …"
      brokers.2.brokerEpoch: none → 1000025
      brokers.2.registeredSession: none → 1000023
  - action: Consume # 17
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.outstanding.consumer: "none → {kind: Fetch, broker: 2, partition: orders-0, offset: 0}"
      clientChannels.client1>broker2: "+ {kind: ConsumerFetch, partition: orders-0, offset: 0, leaderEpoch: 0}"
  - action: HandleConsumerFetch # 18
    choice: { broker: 2, client: 1 }
    changes:
      clientChannels.broker2>client1: "+ {kind: ConsumerFetchResponse, partition: orders-0, offset: 0, result:…"
      clientChannels.client1>broker2: "− {kind: ConsumerFetch, partition: orders-0, offset: 0, leaderEpoch: 0}"
  - action: HandleConsumerFetchResponse # 19
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.outstanding.consumer: "{kind: Fetch, broker: 2, partition: orders-0, offset: 0} → none"
      clientChannels.broker2>client1: "− {kind: ConsumerFetchResponse, partition: orders-0, offset: 0, result:…"
  - action: RequestMetadata # 20
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 1}"
      clientChannels.client1>broker1: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 21
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1, 3], partitions: {ord…"
      clientChannels.client1>broker1: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 22
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2, 3] → [1, 3]"
      clients.client1.metadata.partitions.orders-0.leader: 2 → none
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 1} → none"
      clientChannels.broker1>client1: "− {kind: MetadataResponse, metadata: {brokers: [1, 3], partitions: {ord…"
  - action: HandleZooKeeper # 23
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000022 → 1000024
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.1.states.orders-0.leader: 2 → 1
      controllers.1.states.orders-0.isr: "[2, 1] → [1]"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017…"
  - action: HandleLeaderAndIsr # 24
    choice: { broker: 1, controller: 1 }
    changes:
      replicas.1/orders-0.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      replicas.1/orders-0.leader: 2 → 1
      replicas.1/orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0.partitionEpoch: 0 → 1
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 1, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: false} → none"
      controlChannels.broker1>broker1: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…"
  - action: HandleUpdateMetadata # 25
    choice: { broker: 1, controller: 1 }
    changes:
      metadata.1.partitions.orders-0.leader: 2 → 1
      metadata.1.partitions.orders-0.leaderEpoch: 0 → 1
      controlChannels.broker1>broker1: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleUpdateMetadata # 26
    choice: { broker: 3, controller: 1 }
    changes:
      metadata.3.partitions.orders-0.leader: 2 → 1
      metadata.3.partitions.orders-0.leaderEpoch: 0 → 1
      controlChannels.broker1>broker3: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
  - action: RequestMetadata # 27
    choice: { broker: 3, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 3}"
      clientChannels.client1>broker3: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 28
    choice: { broker: 3, client: 1 }
    changes:
      clientChannels.broker3>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1, 3], partitions: {ord…"
      clientChannels.client1>broker3: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 29
    choice: { broker: 3, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0.leader: none → 1
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 0 → 1
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 3} → none"
      clientChannels.broker3>client1: "− {kind: MetadataResponse, metadata: {brokers: [1, 3], partitions: {ord…"
  - action: ServeRequest # 30
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.childWatches: "[] → [/config/changes]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: getChildren, path: /config/changes,…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /config/changes, children…"
  - action: HandleZooKeeper # 31
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: topicConfigs}}"
      zkClients.broker2.watches: "{} → {child:/config/changes: 1000008}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /config/changes, children…"
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
  - action: HandleZooKeeper # 32
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: 1000022 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.task: "none → {kind: reading, event: brokers, partitions: [orders-0]}"
  - action: ServeRequest # 33
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: ServeRequest # 34
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 35
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: absent → 1000020
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 36
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000024 → 1000025
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000025
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.1.task: "{kind: reading, event: brokers, partitions: [orders-0]} → none"
      controllers.1.live: "{1: 1000017, 3: 1000019} → {1: 1000017, 2: 1000025, 3: 1000019}"
      controlChannels.broker1>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000025, partit…"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleLeaderAndIsr # 37
    choice: { broker: 2, controller: 1 }
    changes:
      brokers.2.controllerEpoch: 0 → 1
      brokers.2.checkpoints: false → true
      replicas.2/orders-0.inUse: false → true
      controlChannels.broker1>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000025, partit…"
  - action: HandleUpdateMetadata # 38
    choice: { broker: 1, controller: 1 }
    changes:
      metadata.1.brokers: "[1, 3] → [1, 2, 3]"
      controlChannels.broker1>broker1: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleUpdateMetadata # 39
    choice: { broker: 3, controller: 1 }
    changes:
      metadata.3.brokers: "[1, 3] → [1, 2, 3]"
      controlChannels.broker1>broker3: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
