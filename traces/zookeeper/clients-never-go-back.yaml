# Violated: Within a session, a client never sees an older state than before, whichever server it uses. Wrong here: a server accepts clients that have seen a later state than its own
# The trace has 14 steps.
# See it happen: quorate replay traces/zookeeper/clients-never-go-back.yaml

format: quorate-trace/2
property: clients-never-go-back
says: "Within a session, a client never sees an older state than before, whichever server it uses. Wrong here: a server accepts clients that have seen a later state than its own"
model: zookeeper
baseline: defaults-2026
config:
  servers: 5
  zookeeper: { reconnection: anyServer }
  budgets: { cuts: 1, watches: 2 }
found: { by: random, seed: 1, path: "158:0:0", runs: 659, steps: 13416, shrunkFrom: 23, searchedTo: 6 }
where: { client: client1, from: 1000004, to: 1000002 }
steps:
  - action: ClientConnects # 1
    choice: { client: client1, server: 1 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 1
      zkChannels.client1>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 2
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,2,3,4,5}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{1,5}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{1,5}.lastProcessed: 1000002 → 1000003
      servers.1.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: ClientReceives # 3
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkClients.client1.session: none → 1000003
      zkChannels.zk1>client1: "− {kind: ConnectResponse, session: 1000003}"
  - action: ClientWrites # 4
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 1 → 0
  - action: ServeRequest # 5
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,2,3,4,5}.log: "+ {zxid: 1000004, changes: {/shared: {data: {by: client1, left: 0}, ver…"
      servers.{1,5}.tree.nodes./shared.data: "none → {by: client1, left: 0}"
      servers.{1,5}.tree.nodes./shared.version: 0 → 1
      servers.{1,5}.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.{1,5}.lastProcessed: 1000003 → 1000004
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: {by: clien…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ClientReceives # 6
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 0 → 1000004
      zkClients.client1.pending: "[{purpose: ClientWrites}] → []"
      zkChannels.zk1>client1: "− {kind: Response, results: [{ok: true, path: /shared, data: {by: clien…"
  - action: CrashServer # 7
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 5 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: {by: client1, left: 0}, version: 1, czxid: 1000001, mzxid: 100… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.tree.sessions: "{1000003: {client: client1}} → {}"
      servers.1.lastProcessed: 1000004 → 0
      servers.1.connections.client1: "{session: 1000003, dataWatches: [], childWatches: []} → absent"
      budgets.serverCrashes: 1 → 0
  - action: ClientDisconnects # 8
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connected → disconnected
      zkClients.client1.server: 1 → none
  - action: ClientConnects # 9
    choice: { client: client1, server: 2 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 2
      zkChannels.client1>zk2: "+ {kind: ConnectRequest, session: 1000003, lastZxidSeen: 1000004, watch…"
  - action: ServeRequest # 10
    choice: { server: 2, client: client1 }
    changes:
      servers.2.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk2: "− {kind: ConnectRequest, session: 1000003, lastZxidSeen: 1000004, watch…"
      zkChannels.zk2>client1: "+ {kind: ConnectResponse, session: 1000003}"
  - action: ClientReceives # 11
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkChannels.zk2>client1: "− {kind: ConnectResponse, session: 1000003}"
  - action: ClientWatches # 12
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWatches}]"
      zkChannels.client1>zk2: "+ {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      budgets.watches: 2 → 1
  - action: ServeRequest # 13
    choice: { server: 2, client: client1 }
    changes:
      servers.2.connections.client1.dataWatches: "[] → [/shared]"
      servers.2.connections.client1.childWatches: "[] → [/nodes]"
      zkChannels.client1>zk2: "− {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      zkChannels.zk2>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
  - action: ClientReceives # 14
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 1000004 → 1000002
      zkClients.client1.pending: "[{purpose: ClientWatches}] → []"
      zkClients.client1.watches.data:/shared: absent → 1000001
      zkClients.client1.watches.child:/nodes: absent → 1000002
      zkChannels.zk2>client1: "− {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
