# Violated: Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: two of four servers commit a write
# The trace has 4 steps.
# See it happen: quorate replay traces/zookeeper/acknowledged-writes-survive.yaml

format: quorate-trace/2
property: acknowledged-writes-survive
says: "Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: two of four servers commit a write"
model: zookeeper
baseline: defaults-2026
config:
  servers: 4
  zookeeper: { writeQuorum: half }
  budgets: { serverCrashes: 2 }
found: { by: random, seed: 1, path: "38:0:0", runs: 354, steps: 5682, shrunkFrom: 4, shortest: true }
where: { what: not on a majority, zxid: 1000003, holders: 2 }
steps:
  - action: ClientConnects # 1
    choice: { client: client1, server: 3 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 3
      zkChannels.client1>zk3: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: CrashServer # 2
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 4 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 2 → 1
  - action: CrashServer # 3
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 4 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 1 → 0
  - action: ServeRequest # 4
    choice: { server: 3, client: client1 }
    changes:
      servers.{3,4}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{3,4}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{3,4}.lastProcessed: 1000002 → 1000003
      servers.3.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk3: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk3>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
