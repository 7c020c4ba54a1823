# Violated: All serving servers apply the same transactions in the same order, though some may be behind. Wrong here: two of four servers elect a leader, and two commit a write
# The trace has 7 steps.
# See it happen: quorate replay traces/zookeeper/servers-agree.yaml

format: quorate-trace/2
property: servers-agree
says: "All serving servers apply the same transactions in the same order, though some may be behind. Wrong here: two of four servers elect a leader, and two commit a write"
model: zookeeper
baseline: defaults-2026
config:
  servers: 4
  zookeeper: { electionQuorum: half, writeQuorum: half }
  budgets: { serverCrashes: 0, cuts: 2, writes: 0 }
found: { by: random, seed: 1, path: "3573:0:0", runs: 6159, steps: 54188, shrunkFrom: 10, shortest: true }
where: { what: a transaction is missing, zxid: 1000003, servers: [ 1, 3 ] }
steps:
  - action: ClientConnects # 1
    choice: { client: client1, server: 1 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 1
      zkChannels.client1>zk1: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: CutLink # 2
    choice: { from: zk2, to: zk4, inFlight: dropped }
    changes:
      links.zk2>zk4: true → false
      budgets.cuts: 2 → 1
  - action: CutLink # 3
    choice: { from: zk3, to: zk4, inFlight: dropped }
    changes:
      links.zk3>zk4: true → false
      budgets.cuts: 1 → 0
  - action: FollowerLeaves # 4
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 4 → none
  - action: FollowerLeaves # 5
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 4 → none
  - action: ElectZooKeeperLeader # 6
    choice: { leader: 3, voters: [ 2, 3 ] }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 3
      servers.{2,3}.acceptedEpoch: 1 → 2
      servers.{2,3}.currentEpoch: 1 → 2
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000002 → 2000000
  - action: ServeRequest # 7
    choice: { server: 1, client: client1 }
    changes:
      servers.{1,4}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{1,4}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{1,4}.lastProcessed: 1000002 → 1000003
      servers.1.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk1: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
