# Violated: A re-registered broker ignores controller requests meant for its earlier registration. Wrong here: brokers do not check the broker epoch in control requests (before KIP-380)
# The trace has 12 steps.
# See it happen: quorate replay traces/cluster/requests-reach-the-life-they-are-meant-for.yaml

format: quorate-trace/2
property: requests-reach-the-life-they-are-meant-for
says: "A re-registered broker ignores controller requests meant for its earlier registration. Wrong here: brokers do not check the broker epoch in control requests (before KIP-380)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    brokerEpochInControlRequests: "off" }
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 18, steps: 576, shrunkFrom: 44, shortest: true }
where: { broker: 3, request: UpdateMetadata, sentTo: 1000017 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 3 }
    changes:
      servers.1.connections.broker3: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      zkClients.broker3.alive: true → false
      zkClients.broker3.phase: connected → disconnected
      zkClients.broker3.server: 1 → none
      zkClients.broker3.session: 1000015 → none
      zkClients.broker3.lastZxidSeen: 1000018 → 0
      zkClients.broker3.watches.child:/config/changes: 1000008 → absent
      zkClients.broker3.watches.data:/controller: 1000018 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.3.status: up → crashed
      brokers.3.brokerEpoch: 1000017 → none
      brokers.3.registeredSession: 1000015 → none
      brokers.3.controllerEpoch: 1 → 0
      brokers.3.activeController: 2 → none
      brokers.3.minInsyncReplicas: "{orders: 1} → {}"
      metadata.3.controller: 2 → none
      metadata.3.brokers: "[1, 2, 3] → []"
      metadata.3.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
  - action: ElectPreferredLeader # 2
    choice: { broker: 2, partition: orders-0 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      budgets.preferredElections: 1 → 0
      controllers.2.task: "none → {kind: writing, transitions: [{partition: orders-0, next: {leader: 1,…"
  - action: RestartBroker # 3
    choice: { broker: 3 }
    changes:
      zkClients.broker3.alive: false → true
      brokers.3.status: crashed → up
  - action: ConnectToZooKeeper # 4
    choice: { broker: 3, server: 1 }
    changes:
      zkClients.broker3.phase: disconnected → connecting
      zkClients.broker3.server: none → 1
      zkChannels.broker3>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.snapshot.sessions.1000023: "absent → {client: broker3}"
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.sessions.1000023: "absent → {client: broker3}"
      servers.1.lastProcessed: 1000022 → 1000023
      servers.1.connections.broker3: "absent → {session: 1000023, dataWatches: [], childWatches: []}"
      zkChannels.broker3>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>broker3: "+ {kind: ConnectResponse, session: 1000023}"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 6
    choice: { broker: 3 }
    changes:
      zkClients.broker3.phase: connecting → connected
      zkClients.broker3.session: none → 1000023
      zkClients.broker3.pending: "[] → [{purpose: {kind: register}}]"
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: create, path: /brokers/ids/3, data:…"
      zkChannels.zk1>broker3: "− {kind: ConnectResponse, session: 1000023}"
  - action: ServeRequest # 7
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000024
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000022 → 1000024
      servers.1.lastProcessed: 1000023 → 1000024
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000023 → 1000024
  - action: ExpireLostSession # 8
    choice: { client: broker3 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000021 → 1000025
      servers.1.snapshot.nodes./brokers/ids/3: "{data: {broker: 3}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.snapshot.sessions.1000015: "{client: broker3} → absent"
      servers.1.snapshotZxid: 1000024 → 1000025
      servers.1.tree.nodes./brokers/ids.pzxid: 1000021 → 1000025
      servers.1.tree.nodes./brokers/ids/3: "{data: {broker: 3}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.sessions.1000015: "{client: broker3} → absent"
      servers.1.lastProcessed: 1000024 → 1000025
      servers.1.connections.broker2.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker2: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      history.zkCompacted: 1000024 → 1000025
  - action: HandleZooKeeper # 9
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000022 → 1000024
      zkClients.broker2.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.2.states.orders-0.leader: 2 → 1
      controllers.2.states.orders-0.leaderEpoch: 0 → 1
      controllers.2.states.orders-0.version: 1 → 2
      controlChannels.broker2>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000021, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000021…"
      controlChannels.broker2>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
      controlChannels.broker2>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000016, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000016…"
  - action: ServeRequest # 10
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000025 → 1000026
      servers.1.snapshot.nodes./brokers/ids.creates: 3 → 4
      servers.1.snapshot.nodes./brokers/ids/3: "absent → {data: {broker: 3}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.snapshotZxid: 1000025 → 1000026
      servers.1.tree.nodes./brokers/ids.pzxid: 1000025 → 1000026
      servers.1.tree.nodes./brokers/ids.creates: 3 → 4
      servers.1.tree.nodes./brokers/ids/3: "absent → {data: {broker: 3}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.lastProcessed: 1000025 → 1000026
      zkChannels.broker3>zk1: "− {kind: Request, operations: [{op: create, path: /brokers/ids/3, data:…"
      zkChannels.zk1>broker3: "+ {kind: Response, results: [{ok: true, path: /brokers/ids/3, version: …"
      history.zkCompacted: 1000025 → 1000026
  - action: HandleZooKeeper # 11
    choice: { broker: 3 }
    changes:
      zkClients.broker3.lastZxidSeen: 0 → 1000026
      zkClients.broker3.pending: "[{purpose: {kind: register}}] → [{purpose: {kind: topicConfigs}}, {purpose: {kind: controllerLookup}}]"
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk1>broker3: "− {kind: Response, results: [{ok: true, path: /brokers/ids/3, version: …"
      brokers.3.brokerEpoch: none → 1000026
      brokers.3.registeredSession: none → 1000023
  - action: HandleUpdateMetadata # 12
    choice: { broker: 3, controller: 2 }
    changes:
      brokers.3.controllerEpoch: 0 → 1
      brokers.3.activeController: none → 2
      metadata.3.controller: none → 2
      metadata.3.brokers: "[] → [1, 2, 3]"
      metadata.3.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 1}"
      controlChannels.broker2>broker3: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
      history.misdirected: "+ {broker: 3, request: UpdateMetadata, sentTo: 1000017}"
