# Broken: Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: two of four servers commit a write
# by 4 steps.
# See it happen: quorate replay traces/zookeeper/acknowledged-writes-survive.yaml

property: acknowledged-writes-survive
says: "Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: two of four servers commit a write"
model: zookeeper
baseline: defaults-2026
config:
  servers: 4
  zookeeper: { writeQuorum: half, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 2 }
found: { by: random, seed: 1, path: "15:0:0", runs: 467, steps: 7335, shrunkFrom: 9, shortest: true }
where: { what: not on a majority, zxid: 1000003, holders: 2 }
steps:
  - action: CrashServer # 1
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
      budgets.serverCrashes: 2 → 1
  - action: ClientConnects # 2
    choice: { client: client1, server: 1 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 1
      zkChannels.client1>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: CrashServer # 3
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: following → looking
      servers.3.leader: 4 → none
      servers.3.tree.nodes./.pzxid: 1000002 → 0
      servers.3.tree.nodes./.creates: 2 → 0
      servers.3.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 1 → 0
  - action: ServeRequest # 4
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,4}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{1,4}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{1,4}.lastProcessed: 1000002 → 1000003
      servers.1.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
