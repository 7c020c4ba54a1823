# Violated: Once faults stop, every server serves the same tree under one leader, and every live client has a session. Wrong here: a server that returns after an election is rejected by the leader
# The trace has 1 step, and 4 after faults stop.
# See it happen: quorate replay traces/zookeeper/trees-converge-2.yaml

format: quorate-trace/2
property: trees-converge
says: "Once faults stop, every server serves the same tree under one leader, and every live client has a session. Wrong here: a server that returns after an election is rejected by the leader"
model: zookeeper
baseline: defaults-2026
config:
  zookeeper: { synchronisation: onlyAtElection }
  budgets: { writes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 6, shrunkFrom: 6 }
where: { what: not serving, server: 1 }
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
      budgets.serverCrashes: 1 → 0
healing:
  - action: RestartServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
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
  - action: ClientReceives # 4
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkClients.client1.session: none → 1000003
      zkChannels.zk2>client1: "− {kind: ConnectResponse, session: 1000003}"
