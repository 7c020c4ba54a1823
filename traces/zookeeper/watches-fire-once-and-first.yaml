# Violated: A watch fires once, and its client receives the event before it can see the change. Wrong here: a response arrives before the watch event that should come first
# The trace has 9 steps.
# See it happen: quorate replay traces/zookeeper/watches-fire-once-and-first.yaml

format: quorate-trace/2
property: watches-fire-once-and-first
says: "A watch fires once, and its client receives the event before it can see the change. Wrong here: a response arrives before the watch event that should come first"
model: zookeeper
baseline: defaults-2026
config:
  zookeeper: { watches: replyFirst }
  budgets: { serverCrashes: 0, writes: 2, watches: 1 }
found: { by: random, seed: 1, path: "1:0:0", runs: 20, steps: 223, shrunkFrom: 18, shortest: true }
where: { client: client1, path: /shared, what: news before the event }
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
  - action: ClientWatches # 4
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWatches}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      budgets.watches: 1 → 0
  - action: ServeRequest # 5
    choice: { server: 1, client: client1 }
    changes:
      servers.1.connections.client1.dataWatches: "[] → [/shared]"
      servers.1.connections.client1.childWatches: "[] → [/nodes]"
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
  - action: ClientReceives # 6
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 0 → 1000003
      zkClients.client1.pending: "[{purpose: ClientWatches}] → []"
      zkClients.client1.watches.data:/shared: absent → 1000001
      zkClients.client1.watches.child:/nodes: absent → 1000002
      zkChannels.zk1>client1: "− {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
  - action: ClientWrites # 7
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 2 → 1
  - action: ServeRequest # 8
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,2,3}.log: "+ {zxid: 1000004, changes: {/shared: {data: {by: client1, left: 1}, ver…"
      servers.{1,3}.tree.nodes./shared.data: "none → {by: client1, left: 1}"
      servers.{1,3}.tree.nodes./shared.version: 0 → 1
      servers.{1,3}.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.{1,3}.lastProcessed: 1000003 → 1000004
      servers.1.connections.client1.dataWatches: "[/shared] → []"
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: {by: clien…  + {kind: WatchEvent, event: {type: NodeDataChanged, path: /shared…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ClientReceives # 9
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 1000003 → 1000004
      zkClients.client1.pending: "[{purpose: ClientWrites}] → []"
      zkChannels.zk1>client1: "− {kind: Response, results: [{ok: true, path: /shared, data: {by: clien…"
      history.watchFaults: "+ {client: client1, path: /shared, what: news before the event}"
