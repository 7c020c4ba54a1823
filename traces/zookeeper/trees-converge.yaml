# Violated: Once faults stop, every server serves the same tree under one leader, and every live client has a session. Wrong here: a follower that is ahead of its leader keeps transactions that the leader lacks
# The trace has 4 steps, and 50 after faults stop.
# See it happen: quorate replay traces/zookeeper/trees-converge.yaml

format: quorate-trace/2
property: trees-converge
says: "Once faults stop, every server serves the same tree under one leader, and every live client has a session. Wrong here: a follower that is ahead of its leader keeps transactions that the leader lacks"
model: zookeeper
baseline: defaults-2026
config:
  attachedTo: 3
  zookeeper: { synchronisation: withoutTruncation }
  budgets: { serverCrashes: 0, cuts: 3, writes: 2 }
found: { by: random, seed: 1, path: "799:0:0", runs: 2400, steps: 28251, shrunkFrom: 71,
    unsettledAfter: 5000 }
where: { what: another tree, server: 3 }
steps:
  - action: ClientWrites # 1
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWrites}]"
      zkChannels.client1>zk3: "+ {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
      budgets.writes: 2 → 1
  - action: CutLink # 2
    choice: { from: zk1, to: zk3, inFlight: dropped }
    changes:
      links.zk1>zk3: true → false
      budgets.cuts: 3 → 2
  - action: CutLink # 3
    choice: { from: zk2, to: zk3, inFlight: dropped }
    changes:
      links.zk2>zk3: true → false
      budgets.cuts: 2 → 1
  - action: ServeRequest # 4
    choice: { server: 3, client: client1 }
    changes:
      servers.3.role: leading → looking
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: {by: client1, left: 1}, ver…"
      servers.3.tree.nodes./shared.data: "none → {by: client1, left: 1}"
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      servers.3.connections.client1: "{session: 1, dataWatches: [], childWatches: []} → absent"
      zkChannels.client1>zk3: "− {kind: Request, operations: [{op: setData, path: /shared, data: {by: …"
healing:
  - action: FollowerLeaves # 1
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
  - action: FollowerLeaves # 2
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
  - action: ElectZooKeeperLeader # 3
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 2
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.{1,2}.currentEpoch: 1 → 2
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 2000000
  - action: ClientDisconnects # 4
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connected → disconnected
      zkClients.client1.server: 3 → none
      zkClients.client1.pending: "[{purpose: ClientWrites}] → []"
  - action: ClientConnects # 5
    choice: { client: client1, server: 1 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 1
      zkChannels.client1>zk1: "+ {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 6
    choice: { server: 1, client: client1 }
    changes:
      servers.1.connections.client1: "absent → {session: 1, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk1: "− {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
      zkChannels.zk1>client1: "+ {kind: ConnectResponse, session: 1}"
  - action: ClientReceives # 7
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkChannels.zk1>client1: "− {kind: ConnectResponse, session: 1}"
  - action: HealLink # 8
    choice: { from: zk1, to: zk3 }
    changes:
      links.zk1>zk3: false → true
  - action: HealLink # 9
    choice: { from: zk2, to: zk3 }
    changes:
      links.zk2>zk3: false → true
  - action: FollowerJoins # 10
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
      servers.3.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
  - action: FollowerLeaves # 11
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 12
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 13
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 14
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 15
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 16
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 17
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 18
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 19
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 20
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 21
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 22
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 23
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 24
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 25
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 26
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 27
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 28
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 29
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 30
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 31
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 32
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 33
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 34
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 35
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 36
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 37
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 38
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 39
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 40
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 41
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 42
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 43
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 44
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 45
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 46
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 47
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 48
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
  - action: FollowerLeaves # 49
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
  - action: FollowerJoins # 50
    choice: { server: 3, leader: 2 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
