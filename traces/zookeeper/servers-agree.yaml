# Broken: All serving servers apply the same transactions in the same order, though some may be behind. Wrong here: two of four servers elect a leader, and two commit a write
# by 7 steps.
# See it happen: quorate replay traces/zookeeper/servers-agree.yaml

property: servers-agree
says: "All serving servers apply the same transactions in the same order, though some may be behind. Wrong here: two of four servers elect a leader, and two commit a write"
model: zookeeper
baseline: defaults-2026
config:
  servers: 4
  zookeeper: { electionQuorum: half, writeQuorum: half, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 0, cuts: 2, writes: 0 }
found: { by: random, seed: 1, path: "2434:0:0", runs: 7305, steps: 63689, shrunkFrom: 11, shortest: true }
where: { what: a transaction is missing, zxid: 1000003, servers: [ 2, 3 ] }
steps:
  - action: ClientConnects # 1
    choice: { client: client1, server: 2 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 2
      zkChannels.client1>zk2: "+ {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
  - action: CutLink # 2
    choice: { from: zk1, to: zk4, inFlight: dropped }
    changes:
      links.zk1>zk4: true → false
      budgets.cuts: 2 → 1
  - action: FollowerLeaves # 3
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 4 → none
  - action: CutLink # 4
    choice: { from: zk3, to: zk4, inFlight: dropped }
    changes:
      links.zk3>zk4: true → false
      budgets.cuts: 1 → 0
  - action: FollowerLeaves # 5
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 4 → none
  - action: ElectZooKeeperLeader # 6
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      servers.{1,3}.acceptedEpoch: 1 → 2
      servers.{1,3}.currentEpoch: 1 → 2
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000002 → 2000000
  - action: ServeRequest # 7
    choice: { server: 2, client: client1 }
    changes:
      servers.{2,4}.log: "+ {zxid: 1000003, changes: {}, session: {id: 1000003, opened: {client: …"
      servers.{2,4}.tree.sessions: "{} → {1000003: {client: client1}}"
      servers.{2,4}.lastProcessed: 1000002 → 1000003
      servers.2.connections.client1: "absent → {session: 1000003, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk2: "− {kind: ConnectRequest, session: none, lastZxidSeen: 0, watches: []}"
      zkChannels.zk2>client1: "+ {kind: ConnectResponse, session: 1000003}"
      history.zkCommitted: "[] → [1000003]"
