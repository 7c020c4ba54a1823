# Violated: On every server, an ephemeral node exists only as long as its session. Wrong here: ephemeral nodes remain after the end of their session
# The trace has 6 steps.
# See it happen: quorate replay traces/zookeeper/ephemerals-have-a-session.yaml

format: quorate-trace/2
property: ephemerals-have-a-session
says: "On every server, an ephemeral node exists only as long as its session. Wrong here: ephemeral nodes remain after the end of their session"
model: zookeeper
baseline: defaults-2026
config:
  zookeeper: { sessionEnd: keepsEphemerals }
  budgets: { serverCrashes: 0, sessionExpiries: 1, writes: 0, creates: 1 }
found: { by: random, seed: 1, path: "16:0:0", runs: 84, steps: 967, shrunkFrom: 8, shortest: true }
where: { server: 3, path: /nodes/client1, session: 1000003 }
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
      servers.{1,2,3}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{1,3}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{1,3}.lastProcessed: 1000002 → 1000003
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
  - action: ClientCreates # 4
    choice: { client: client1, mode: ephemeral }
    changes:
      zkClients.client1.pending: "[] → [{purpose: create}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: create, path: /nodes/client1, data:…"
      budgets.creates: 1 → 0
  - action: ServeRequest # 5
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,2,3}.log: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      servers.{1,3}.tree.nodes./nodes.pzxid: 1000002 → 1000004
      servers.{1,3}.tree.nodes./nodes.creates: 0 → 1
      servers.{1,3}.tree.nodes./nodes/client1: "absent → {data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000…"
      servers.{1,3}.lastProcessed: 1000003 → 1000004
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: create, path: /nodes/client1, data:…"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true, path: /nodes/client1, version: …"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ExpireSession # 6
    choice: { client: client1 }
    changes:
      servers.{1,2,3}.log: "+ {zxid: 1000005, changes: {}, session: {id: 1000003, opened: none}}"
      servers.3.tree.sessions: "{1000003: {client: client1}} → {}"
      servers.3.lastProcessed: 1000004 → 1000005
      budgets.sessionExpiries: 1 → 0
      history.zkCommitted: "[1000003, 1000004] → [1000003, 1000004, 1000005]"
