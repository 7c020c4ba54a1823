# Violated: Every later leader has a committed write, unless lost disks have left that write or its epoch on less than a majority. A minority of lost disks never takes its last copy. Wrong here: one of two servers commits a write, and the other one is elected
# The trace has 5 steps.
# See it happen: quorate replay traces/zookeeper/acknowledged-writes-are-durable.yaml

format: quorate-trace/2
property: acknowledged-writes-are-durable
says: "Every later leader has a committed write, unless lost disks have left that write or its epoch on less than a majority. A minority of lost disks never takes its last copy. Wrong here: one of two servers commits a write, and the other one is elected"
model: zookeeper
baseline: defaults-2026
config:
  servers: 2
  attachedTo: 2
  zookeeper: { electionQuorum: half, writeQuorum: half }
  budgets: { cuts: 1 }
found: { by: random, seed: 1, path: "22:0:0", runs: 71, steps: 572, shrunkFrom: 8, shortest: true }
where: { what: a leader is without it, leader: 1, zxid: 1000003 }
steps:
  - action: ClientWrites # 1
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk2: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 1 → 0
  - action: CrashServer # 2
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 2 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.tree.sessions: "{1: {client: client1}} → {}"
      servers.1.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 3
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.tree.sessions: "{} → {1: {client: client1}}"
      servers.1.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 4
    choice: { leader: 1, voters: [ 1 ] }
    changes:
      servers.1.role: looking → leading
      servers.1.acceptedEpoch: 1 → 2
      servers.1.currentEpoch: 1 → 2
      servers.1.lastProcessed: 1000002 → 2000000
  - action: ServeRequest # 5
    choice: { server: 2, client: client1 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: {by: client1, left: 0}, ver…"
      servers.2.tree.nodes./shared.data: "none → {by: client1, left: 0}"
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      zkChannels.client1>zk2: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      zkChannels.zk2>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: {by: clien…"
      history.zkCommitted: "[] → [1000003]"
