# Violated: Each ZooKeeper epoch has at most one leader, and only a majority elects or commits. Wrong here: two of four servers elect a leader
# The trace has 4 steps.
# See it happen: quorate replay traces/zookeeper/no-split-brain-in-zookeeper.yaml

format: quorate-trace/2
property: no-split-brain-in-zookeeper
says: "Each ZooKeeper epoch has at most one leader, and only a majority elects or commits. Wrong here: two of four servers elect a leader"
model: zookeeper
baseline: defaults-2026
config:
  servers: 4
  clients: 0
  zookeeper: { electionQuorum: half }
  budgets: { writes: 0 }
found: { by: random, seed: 1, path: "105:0:0", runs: 244, steps: 670, shrunkFrom: 4, shortest: true }
where: { what: a minority elects, leader: 2, voters: 2 }
steps:
  - action: CrashServer # 1
    choice: { server: 4 }
    changes:
      servers.4.up: true → false
      servers.4.role: leading → looking
      servers.4.tree.nodes./.pzxid: 1000002 → 0
      servers.4.tree.nodes./.creates: 2 → 0
      servers.4.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.4.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.4.lastProcessed: 1000002 → 0
      budgets.serverCrashes: 1 → 0
  - action: FollowerLeaves # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 4 → none
  - action: FollowerLeaves # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 4 → none
  - action: ElectZooKeeperLeader # 4
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 2
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.{1,2}.currentEpoch: 1 → 2
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 2000000
