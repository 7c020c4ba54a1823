# Violated: Once faults stop, every running broker is registered, and may lead. Wrong here: a broker never connects again after a failed authentication (KAFKA-7987)
# The trace has 1 step, and 20 after faults stop.
# See it happen: quorate replay traces/cluster/brokers-register.yaml

format: quorate-trace/2
property: brokers-register
says: "Once faults stop, every running broker is registered, and may lead. Wrong here: a broker never connects again after a failed authentication (KAFKA-7987)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    authenticationFailure: noSession }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, authenticationFailures: 1,
    controllerMoves: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 3, steps: 10, shrunkFrom: 10 }
where: { what: a broker is not registered, broker: 1 }
steps:
  - action: FailAuthentication # 1
    choice: { broker: 1, connection: lost }
    changes:
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.phase: connected → closed
      zkClients.broker1.server: 1 → none
      zkClients.broker1.session: 1000014 → none
      zkClients.broker1.lastZxidSeen: 1000019 → 0
      zkClients.broker1.watches.child:/config/changes: 1000008 → absent
      zkClients.broker1.watches.data:/controller: 1000018 → absent
      zkClients.broker1.watches.child:/brokers/ids: 1000017 → absent
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      budgets.authenticationFailures: 1 → 0
healing:
  - action: ExpireLostSession # 1
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000020
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.snapshot.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions.1000014: "{client: broker1} → absent"
      servers.1.snapshotZxid: 1000019 → 1000020
      servers.1.tree.nodes./.pzxid: 1000018 → 1000020
      servers.1.tree.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.lastProcessed: 1000019 → 1000020
      servers.1.connections.broker2.dataWatches: "[/controller] → []"
      zkChannels.zk1>broker2: "+ {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
      history.zkCompacted: 1000019 → 1000020
  - action: HandleZooKeeper # 2
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: 1000018 → absent
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "− {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
  - action: ServeRequest # 3
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: HandleZooKeeper # 4
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000018 → 1000020
      zkClients.broker2.pending.0.purpose: "{kind: controllerLookup} → {kind: controllerElection, epoch: 2}"
      zkClients.broker2.watches.exist:/controller: absent → 0
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000020 → 1000021
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000021, mzxid: 1000021, pzxid…"
      servers.1.snapshotZxid: 1000020 → 1000021
      servers.1.tree.nodes./.pzxid: 1000020 → 1000021
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.tree.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000021, mzxid: 1000021, pzxid…"
      servers.1.lastProcessed: 1000020 → 1000021
      servers.1.connections.broker2.dataWatches: "[/controller] → []"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker2: "+ {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}  + {kind: Response, results: [{ok: true, results: [{ok: true, path: /co…"
      history.zkCompacted: 1000020 → 1000021
  - action: HandleZooKeeper # 6
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.exist:/controller: 0 → absent
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "− {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}"
  - action: ServeRequest # 7
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 8
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000020 → 1000021
      zkClients.broker2.pending: "− {purpose: {kind: controllerElection, epoch: 2}}  + {purpose: {kind: controllerTask, epoch: 2}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2: "none → {epoch: 2, epochVersion: 2, queue: [], task: {kind: reading, event: f…"
  - action: ServeRequest # 9
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker2.childWatches: "[/config/changes] → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: HandleZooKeeper # 10
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: absent → 1000021
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 11
    choice: { broker: 2 }
    changes:
      zkClients.broker2.watches.child:/brokers/ids: absent → 1000020
      zkClients.broker2.watches.child:/brokers/topics: absent → 1000012
      zkClients.broker2.watches.data:/brokers/topics/orders: absent → 1000012
      zkClients.broker2.watches.child:/isr_change_notification: absent → 1000009
      zkClients.broker2.watches.child:/admin/delete_topics: absent → 1000005
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.2.task.kind: reading → writing
      controllers.2.task.event: failover → absent
      controllers.2.task.partitions: "[orders-0] → absent"
      controllers.2.task.transitions: "absent → [{partition: orders-0, next: {leader: 2, isr: [2], leaderEpoch: 1, co…"
      controllers.2.live: "{} → {2: 1000017}"
      controllers.2.topics.orders: "absent → {topicId: 1, assignment: [[2, 1]], version: 0}"
      controllers.2.states.orders-0: "absent → {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1, version:…"
      controlChannels.broker2>broker2: "+ {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…  + {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, …"
  - action: HandleUpdateMetadata # 12
    choice: { broker: 2, controller: 2 }
    changes:
      brokers.2.controllerEpoch: 1 → 2
      metadata.2.controller: 1 → 2
      metadata.2.brokers: "[1, 2] → [2]"
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…"
  - action: HandleLeaderAndIsr # 13
    choice: { broker: 2, controller: 2 }
    changes:
      controlChannels.broker2>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, partit…"
  - action: ServeRequest # 14
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.lastProcessed: 1000021 → 1000022
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000021 → 1000022
  - action: HandleZooKeeper # 15
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000021 → 1000022
      zkClients.broker2.pending: "− {purpose: {kind: controllerTask, epoch: 2}}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 2,… → none"
      controllers.2.states.orders-0.isr: "[2, 1] → [2]"
      controllers.2.states.orders-0.leaderEpoch: 0 → 1
      controllers.2.states.orders-0.controllerEpoch: 1 → 2
      controllers.2.states.orders-0.version: 0 → 1
      controlChannels.broker2>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, partit…  + {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017…"
  - action: HandleUpdateMetadata # 16
    choice: { broker: 2, controller: 2 }
    changes:
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…"
  - action: HandleLeaderAndIsr # 17
    choice: { broker: 2, controller: 2 }
    changes:
      replicas.2/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 0}]"
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.leadership.controllerEpoch: 1 → 2
      replicas.2/orders-0.leadership.isr: "[2, 1] → [2]"
      controlChannels.broker2>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, partit…"
  - action: HandleFetch # 18
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleFetchResponse # 19
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.state: fetching → fenced
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 0,…"
  - action: HandleUpdateMetadata # 20
    choice: { broker: 2, controller: 2 }
    changes:
      metadata.2.partitions.orders-0.leaderEpoch: 0 → 1
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…"
