# Violated: Once faults stop, all ZooKeeper servers serve the same tree under one leader. Wrong here: a server that returns after an election is rejected by the leader
# The trace has 1 step, and 9 after faults stop.
# See it happen: quorate replay traces/cluster/ensemble-recovers.yaml

format: quorate-trace/2
property: ensemble-recovers
says: "Once faults stop, all ZooKeeper servers serve the same tree under one leader. Wrong here: a server that returns after an election is rejected by the leader"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { synchronisation: onlyAtElection }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 10, shrunkFrom: 10 }
where: { what: not serving, server: 1 }
steps:
  - action: CrashServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./.pzxid: 1000018 → 0
      servers.1.tree.nodes./.creates: 6 → 0
      servers.1.tree.nodes./brokers: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/ids: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.1.tree.nodes./admin: "{data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000… → absent"
      servers.1.tree.nodes./admin/delete_topics: "{data: none, version: 0, czxid: 1000005, mzxid: 1000005, pzxid: 10000… → absent"
      servers.1.tree.nodes./config: "{data: none, version: 0, czxid: 1000006, mzxid: 1000006, pzxid: 10000… → absent"
      servers.1.tree.nodes./config/topics: "{data: none, version: 0, czxid: 1000007, mzxid: 1000007, pzxid: 10000… → absent"
      servers.1.tree.nodes./config/changes: "{data: none, version: 0, czxid: 1000008, mzxid: 1000008, pzxid: 10000… → absent"
      servers.1.tree.nodes./isr_change_notification: "{data: none, version: 0, czxid: 1000009, mzxid: 1000009, pzxid: 10000… → absent"
      servers.1.tree.nodes./controller_epoch: "{data: 1, version: 1, czxid: 1000010, mzxid: 1000018, pzxid: 1000010,… → absent"
      servers.1.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1}, … → absent"
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000019 → 0
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      budgets.serverCrashes: 1 → 0
healing:
  - action: RestartServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000018
      servers.1.tree.nodes./.creates: 0 → 6
      servers.1.tree.nodes./brokers: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./brokers/ids: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics: "absent → {data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000…"
      servers.1.tree.nodes./admin: "absent → {data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000…"
      servers.1.tree.nodes./admin/delete_topics: "absent → {data: none, version: 0, czxid: 1000005, mzxid: 1000005, pzxid: 10000…"
      servers.1.tree.nodes./config: "absent → {data: none, version: 0, czxid: 1000006, mzxid: 1000006, pzxid: 10000…"
      servers.1.tree.nodes./config/topics: "absent → {data: none, version: 0, czxid: 1000007, mzxid: 1000007, pzxid: 10000…"
      servers.1.tree.nodes./config/changes: "absent → {data: none, version: 0, czxid: 1000008, mzxid: 1000008, pzxid: 10000…"
      servers.1.tree.nodes./isr_change_notification: "absent → {data: none, version: 0, czxid: 1000009, mzxid: 1000009, pzxid: 10000…"
      servers.1.tree.nodes./controller_epoch: "absent → {data: 1, version: 1, czxid: 1000010, mzxid: 1000018, pzxid: 1000010,…"
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000…"
      servers.1.tree.nodes./brokers/ids/1: "absent → {data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid…"
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid…"
      servers.1.tree.nodes./controller: "absent → {data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1}, …"
      servers.1.tree.sessions.1000014: "absent → {client: broker1}"
      servers.1.tree.sessions.1000015: "absent → {client: broker2}"
      servers.1.lastProcessed: 0 → 1000019
  - action: DisconnectFromZooKeeper # 2
    choice: { broker: 1 }
    changes:
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
  - action: ConnectToZooKeeper # 3
    choice: { broker: 1, server: 2 }
    changes:
      zkClients.broker1.phase: disconnected → connecting
      zkClients.broker1.server: none → 2
      zkChannels.broker1>zk2: "+ {kind: ConnectRequest, session: 1000014, lastZxidSeen: 1000019, watch…"
  - action: ServeRequest # 4
    choice: { server: 2, client: broker1 }
    changes:
      servers.2.connections.broker1: "absent → {session: 1000014, dataWatches: [/brokers/topics/orders, /controller]…"
      zkChannels.broker1>zk2: "− {kind: ConnectRequest, session: 1000014, lastZxidSeen: 1000019, watch…"
      zkChannels.zk2>broker1: "+ {kind: ConnectResponse, session: 1000014}"
  - action: HandleZooKeeper # 5
    choice: { broker: 1 }
    changes:
      zkClients.broker1.phase: connecting → connected
      zkClients.broker1.pending: "+ {purpose: {kind: topicConfigs}}  + {purpose: {kind: controllerLookup}}"
      zkChannels.broker1>zk2: "+ {kind: Request, operations: [{op: getChildren, path: /config/changes,…  + {kind: Request, operations: [{op: exists, path: /controller, wa…"
      zkChannels.zk2>broker1: "− {kind: ConnectResponse, session: 1000014}"
  - action: ServeRequest # 6
    choice: { server: 2, client: broker1 }
    changes:
      zkChannels.broker1>zk2: "− {kind: Request, operations: [{op: getChildren, path: /config/changes,…"
      zkChannels.zk2>broker1: "+ {kind: Response, results: [{ok: true, path: /config/changes, children…"
  - action: HandleZooKeeper # 7
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: topicConfigs}}"
      zkChannels.zk2>broker1: "− {kind: Response, results: [{ok: true, path: /config/changes, children…"
  - action: ServeRequest # 8
    choice: { server: 2, client: broker1 }
    changes:
      zkChannels.broker1>zk2: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk2>broker1: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 9
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerLookup}}"
      zkChannels.zk2>broker1: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
