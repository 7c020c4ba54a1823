# CURATOR-696: A client treats its previous session's lock as its own, and continues after that session expires and another client gets the lock.
# 1. A client has the lock. It gives up its session as lost, and opens a new one. ZooKeeper still has the old session's lock node.
# 2. The client finds a node with its own name and believes that it has the lock.
# 3. The old session expires, and the node goes with it. Another client gets the lock, and both believe that they have it.
# Fixed: A client treats a node as its own only if its current session owns it.
#
# Violated: CURATOR-696: A client treats its previous session's lock as its own, and continues after that session expires and another client gets the lock.
# The trace has 13 steps.
# See it happen: quorate replay traces/bugs/CURATOR-696.yaml

format: quorate-trace/2
property: one-client-holds-the-lock
says: "CURATOR-696: A client treats its previous session's lock as its own, and continues after that session expires and another client gets the lock."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 2
  attachedTo: 1
  zookeeper: { lockOwner: client }
  budgets: { serverCrashes: 0, abandonedSessions: 1, writes: 0, locks: 3 }
found: { by: exhaustive, states: 2122, depth: 14, shortest: true }
where: { clients: [ client1, client2 ] }
steps:
  - action: ClientLocks # 1
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: lock}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      budgets.locks: 3 → 2
  - action: ServeRequest # 2
    choice: { server: 1, client: client1 }
    changes:
      servers.1.snapshot.nodes./nodes.pzxid: 1000002 → 1000003
      servers.1.snapshot.nodes./nodes.creates: 0 → 1
      servers.1.snapshot.nodes./nodes/lock: "absent → {data: {by: client1}, version: 0, czxid: 1000003, mzxid: 1000003, pzx…"
      servers.1.snapshotZxid: 1000002 → 1000003
      servers.1.tree.nodes./nodes.pzxid: 1000002 → 1000003
      servers.1.tree.nodes./nodes.creates: 0 → 1
      servers.1.tree.nodes./nodes/lock: "absent → {data: {by: client1}, version: 0, czxid: 1000003, mzxid: 1000003, pzx…"
      servers.1.lastProcessed: 1000002 → 1000003
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true, path: /nodes/lock, version: 0, …"
      history.zkCompacted: 1000002 → 1000003
  - action: ClientLocks # 3
    choice: { client: client2 }
    changes:
      zkClients.client2.pending: "[] → [{purpose: lock}]"
      zkChannels.client2>zk1: "+ {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      budgets.locks: 2 → 1
  - action: AbandonSession # 4
    choice: { client: client1 }
    changes:
      servers.1.connections.client1: "{session: 1, dataWatches: [], childWatches: []} → absent"
      zkClients.client1.phase: connected → expired
      zkClients.client1.server: 1 → none
      zkClients.client1.session: 1 → none
      zkClients.client1.pending: "[{purpose: lock}] → []"
      zkChannels.zk1>client1: "− {kind: Response, results: [{ok: true, path: /nodes/lock, version: 0, …"
      budgets.abandonedSessions: 1 → 0
  - action: ClientConnects # 5
    choice: { client: client1, server: 1 }
    changes:
      zkClients.client1.phase: expired → connecting
      zkClients.client1.server: none → 1
      zkChannels.client1>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 6
    choice: { server: 1, client: client1 }
    changes:
      servers.1.snapshot.sessions.1000004: "absent → {client: client1}"
      servers.1.snapshotZxid: 1000003 → 1000004
      servers.1.tree.sessions.1000004: "absent → {client: client1}"
      servers.1.lastProcessed: 1000003 → 1000004
      servers.1.connections.client1: "absent → {session: 1000004, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>client1: "+ {kind: ConnectResponse, session: 1000004}"
      history.zkCompacted: 1000003 → 1000004
  - action: ClientReceives # 7
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkClients.client1.session: none → 1000004
      zkChannels.zk1>client1: "− {kind: ConnectResponse, session: 1000004}"
  - action: ClientLocks # 8
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: lock}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      budgets.locks: 1 → 0
  - action: ServeRequest # 9
    choice: { server: 1, client: client1 }
    changes:
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: false, error: NodeExists, path: /node…"
  - action: ExpireLostSession # 10
    choice: { client: client1 }
    changes:
      servers.1.snapshot.nodes./nodes.pzxid: 1000003 → 1000005
      servers.1.snapshot.nodes./nodes/lock: "{data: {by: client1}, version: 0, czxid: 1000003, mzxid: 1000003, pzx… → absent"
      servers.1.snapshot.sessions.1: "{client: client1} → absent"
      servers.1.snapshotZxid: 1000004 → 1000005
      servers.1.tree.nodes./nodes.pzxid: 1000003 → 1000005
      servers.1.tree.nodes./nodes/lock: "{data: {by: client1}, version: 0, czxid: 1000003, mzxid: 1000003, pzx… → absent"
      servers.1.tree.sessions.1: "{client: client1} → absent"
      servers.1.lastProcessed: 1000004 → 1000005
      history.zkCompacted: 1000004 → 1000005
  - action: ServeRequest # 11
    choice: { server: 1, client: client2 }
    changes:
      servers.1.snapshot.nodes./nodes.pzxid: 1000005 → 1000006
      servers.1.snapshot.nodes./nodes.creates: 1 → 2
      servers.1.snapshot.nodes./nodes/lock: "absent → {data: {by: client2}, version: 0, czxid: 1000006, mzxid: 1000006, pzx…"
      servers.1.snapshotZxid: 1000005 → 1000006
      servers.1.tree.nodes./nodes.pzxid: 1000005 → 1000006
      servers.1.tree.nodes./nodes.creates: 1 → 2
      servers.1.tree.nodes./nodes/lock: "absent → {data: {by: client2}, version: 0, czxid: 1000006, mzxid: 1000006, pzx…"
      servers.1.lastProcessed: 1000005 → 1000006
      zkChannels.client2>zk1: "− {kind: Request, operations: [{op: create, path: /nodes/lock, data: {b…"
      zkChannels.zk1>client2: "+ {kind: Response, results: [{ok: true, path: /nodes/lock, version: 0, …"
      history.zkCompacted: 1000005 → 1000006
  - action: ClientReceives # 12
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 0 → 1000004
      zkClients.client1.pending: "[{purpose: lock}] → []"
      zkClients.client1.holdsLock: absent → true
      zkChannels.zk1>client1: "− {kind: Response, results: [{ok: false, error: NodeExists, path: /node…"
  - action: ClientReceives # 13
    choice: { client: client2 }
    changes:
      zkClients.client2.lastZxidSeen: 0 → 1000006
      zkClients.client2.pending: "[{purpose: lock}] → []"
      zkClients.client2.holdsLock: absent → true
      zkChannels.zk1>client2: "− {kind: Response, results: [{ok: true, path: /nodes/lock, version: 0, …"
