# Violated: Without a ZooKeeper majority no topic is created or deleted, and no configuration changes. Wrong here: two of four ZooKeeper servers commit a write
# The trace has 4 steps.
# See it happen: quorate replay traces/cluster/nothing-changes-without-zookeeper.yaml

format: quorate-trace/2
property: nothing-changes-without-zookeeper
says: "Without a ZooKeeper majority no topic is created or deleted, and no configuration changes. Wrong here: two of four ZooKeeper servers commit a write"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 4, writeQuorum: half }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, serverCrashes: 2, controllerMoves: 0 }
found: { by: random, seed: 1, path: "6:0:0", runs: 507, steps: 19919, shrunkFrom: 22, shortest: true }
where: { path: /admin/delete_topics/orders, before: null, after: null }
steps:
  - action: CrashServer # 1
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 4 → none
      servers.2.tree.nodes./.pzxid: 1000020 → 0
      servers.2.tree.nodes./.creates: 6 → 0
      servers.2.tree.nodes./brokers: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./brokers/ids: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.tree.nodes./brokers/topics: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.2.tree.nodes./admin: "{data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000… → absent"
      servers.2.tree.nodes./admin/delete_topics: "{data: none, version: 0, czxid: 1000005, mzxid: 1000005, pzxid: 10000… → absent"
      servers.2.tree.nodes./config: "{data: none, version: 0, czxid: 1000006, mzxid: 1000006, pzxid: 10000… → absent"
      servers.2.tree.nodes./config/topics: "{data: none, version: 0, czxid: 1000007, mzxid: 1000007, pzxid: 10000… → absent"
      servers.2.tree.nodes./config/changes: "{data: none, version: 0, czxid: 1000008, mzxid: 1000008, pzxid: 10000… → absent"
      servers.2.tree.nodes./isr_change_notification: "{data: none, version: 0, czxid: 1000009, mzxid: 1000009, pzxid: 10000… → absent"
      servers.2.tree.nodes./controller_epoch: "{data: 1, version: 1, czxid: 1000010, mzxid: 1000020, pzxid: 1000010,… → absent"
      servers.2.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.2.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.2.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.2.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.2.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.2.tree.nodes./brokers/ids/3: "{data: {broker: 3}, version: 0, czxid: 1000019, mzxid: 1000019, pzxid… → absent"
      servers.2.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid… → absent"
      servers.2.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000… → absent"
      servers.2.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1}, … → absent"
      servers.2.tree.sessions.1000014: "{client: broker1} → absent"
      servers.2.tree.sessions.1000015: "{client: broker2} → absent"
      servers.2.tree.sessions.1000016: "{client: broker3} → absent"
      servers.2.lastProcessed: 1000021 → 0
      servers.2.connections.broker2: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      budgets.serverCrashes: 2 → 1
  - action: CrashServer # 2
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: following → looking
      servers.3.leader: 4 → none
      servers.3.tree.nodes./.pzxid: 1000020 → 0
      servers.3.tree.nodes./.creates: 6 → 0
      servers.3.tree.nodes./brokers: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./brokers/ids: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.tree.nodes./brokers/topics: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.3.tree.nodes./admin: "{data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000… → absent"
      servers.3.tree.nodes./admin/delete_topics: "{data: none, version: 0, czxid: 1000005, mzxid: 1000005, pzxid: 10000… → absent"
      servers.3.tree.nodes./config: "{data: none, version: 0, czxid: 1000006, mzxid: 1000006, pzxid: 10000… → absent"
      servers.3.tree.nodes./config/topics: "{data: none, version: 0, czxid: 1000007, mzxid: 1000007, pzxid: 10000… → absent"
      servers.3.tree.nodes./config/changes: "{data: none, version: 0, czxid: 1000008, mzxid: 1000008, pzxid: 10000… → absent"
      servers.3.tree.nodes./isr_change_notification: "{data: none, version: 0, czxid: 1000009, mzxid: 1000009, pzxid: 10000… → absent"
      servers.3.tree.nodes./controller_epoch: "{data: 1, version: 1, czxid: 1000010, mzxid: 1000020, pzxid: 1000010,… → absent"
      servers.3.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.3.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.3.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.3.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.3.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.3.tree.nodes./brokers/ids/3: "{data: {broker: 3}, version: 0, czxid: 1000019, mzxid: 1000019, pzxid… → absent"
      servers.3.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid… → absent"
      servers.3.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000… → absent"
      servers.3.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1}, … → absent"
      servers.3.tree.sessions.1000014: "{client: broker1} → absent"
      servers.3.tree.sessions.1000015: "{client: broker2} → absent"
      servers.3.tree.sessions.1000016: "{client: broker3} → absent"
      servers.3.lastProcessed: 1000021 → 0
      servers.3.connections.broker3: "{session: 1000016, dataWatches: [/controller], childWatches: [/config… → absent"
      budgets.serverCrashes: 1 → 0
  - action: DeleteTopic # 3
    choice: { broker: 1, topic: orders }
    changes:
      zkClients.broker1.pending: "[] → [{purpose: {kind: administration}}]"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      budgets.topicsDeleted: 1 → 0
  - action: ServeRequest # 4
    choice: { server: 1, client: broker1 }
    changes:
      servers.{1,4}.log: "+ {zxid: 1000022, changes: {/admin/delete_topics: {data: none, version:…"
      servers.{1,4}.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000022
      servers.{1,4}.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.{1,4}.tree.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000…"
      servers.{1,4}.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.childWatches: − /admin/delete_topics
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…  + {kind: Response, results: [{ok: true, path: /admin/delete_topic…"
      history.zkCommitted: "[] → [1000022]"
