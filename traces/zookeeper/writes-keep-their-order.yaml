# Violated: A client's writes are applied in the order sent. Wrong here: a leader accepts a request from a server that the client has left
# The trace has 10 steps.
# See it happen: quorate replay traces/zookeeper/writes-keep-their-order.yaml

format: quorate-trace/2
property: writes-keep-their-order
says: "A client's writes are applied in the order sent. Wrong here: a leader accepts a request from a server that the client has left"
model: zookeeper
baseline: defaults-2026
config:
  attachedTo: 1
  zookeeper: { grain: zab, election: oracleWithEpoch, sessionOwner: unchecked }
  budgets: { serverCrashes: 0, cuts: 1, writes: 2 }
found: { by: exhaustive, states: 1413, depth: 11, shortest: true }
where: { server: 3, client: client1, zxid: 1000004 }
steps:
  - action: ClientWrites # 1
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 2 → 1
  - action: ServeRequest # 2
    choice: { server: 1, client: client1 }
    changes:
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      peers.1.requests.client1: "absent → [{kind: operations, operations: [{op: setData, path: /shared, data: {…"
      quorumChannels.zk1>zk3: "+ {kind: REQUEST, client: client1, asked: {session: 1, operation: {op: …"
  - action: CutLink # 3
    choice: { from: zk1, to: client1, inFlight: dropped }
    changes:
      links.zk1>client1: true → false
      budgets.cuts: 1 → 0
  - action: ClientDisconnects # 4
    choice: { client: client1 }
    changes:
      servers.1.connections.client1: "{session: 1, dataWatches: [], childWatches: []} → absent"
      zkClients.client1.phase: connected → disconnected
      zkClients.client1.server: 1 → none
      zkClients.client1.pending: "[{purpose: ClientWrites}] → []"
      peers.1.requests.client1.0.isAbandoned: false → true
  - action: ClientConnects # 5
    choice: { client: client1, server: 3 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 3
      zkChannels.client1>zk3: "+ {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 6
    choice: { server: 3, client: client1 }
    changes:
      servers.3.connections.client1: "absent → {session: 1, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk3: "− {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
      zkChannels.zk3>client1: "+ {kind: ConnectResponse, session: 1}"
      peers.3.owners: "{} → {1: 3}"
  - action: ClientReceives # 7
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkChannels.zk3>client1: "− {kind: ConnectResponse, session: 1}"
  - action: ClientWrites # 8
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk3: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 1 → 0
  - action: ServeRequest # 9
    choice: { server: 3, client: client1 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: {by: client1, left: 0}, ver…"
      zkChannels.client1>zk3: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: {by: client1, left: 0…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.requests.client1: "absent → [{kind: operations, operations: [{op: setData, path: /shared, data: {…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: {by: …"
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleRequest # 10
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.log: "+ {zxid: 1000004, changes: {/shared: {data: {by: client1, left: 1}, ver…"
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: {by: client1, left: 1…"
      peers.3.lastProposed: 1000003 → 1000004
      quorumChannels.zk1>zk3: "− {kind: REQUEST, client: client1, asked: {session: 1, operation: {op: …"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: {by: …"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
