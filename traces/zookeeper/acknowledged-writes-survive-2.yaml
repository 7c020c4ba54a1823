# Violated: Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: servers acknowledge a transaction before it is on their disk
# The trace has 7 steps.
# See it happen: quorate replay traces/zookeeper/acknowledged-writes-survive-2.yaml

format: quorate-trace/2
property: acknowledged-writes-survive
says: "Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: servers acknowledge a transaction before it is on their disk"
model: zookeeper
baseline: defaults-2026
config:
  zookeeper: { flush: afterAck }
  budgets: { serverCrashes: 2, serverTailLosses: 1 }
found: { by: random, seed: 1, path: "133:0:0", runs: 634, steps: 9134, shrunkFrom: 12, shortest: true }
where: { what: a leader is without it, leader: 2, zxid: 1000003 }
steps:
  - action: CrashServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 2 → 1
  - action: ClientConnects # 2
    choice: { client: client1, server: 2 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 2
      zkChannels.client1>zk2: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 3
    choice: { server: 2, client: client1 }
    changes:
      servers.{2,3}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{2,3}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{2,3}.lastProcessed: 1000002 → 1000003
      servers.2.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk2: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk2>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: CrashServer # 4
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.tree.sessions: "{1000003: {client: client1}} → {}"
      servers.2.lastProcessed: 1000003 → 0
      servers.2.connections.client1: "{session: 1000003, dataWatches: [], childWatches: []} → absent"
      budgets.serverCrashes: 1 → 0
  - action: RestartServerWithLostTail # 5
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.log: "− {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
      budgets.serverTailLosses: 1 → 0
  - action: RestartServer # 6
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 7
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 2
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.{1,2}.currentEpoch: 1 → 2
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 2000000
