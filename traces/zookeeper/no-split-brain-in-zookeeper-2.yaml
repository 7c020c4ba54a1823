# Violated: Each ZooKeeper epoch has at most one leader, and only a majority elects or commits. Wrong here: half of the weight elects a leader, though one server has one half and the two others have the other half
# The trace has 3 steps.
# See it happen: quorate replay traces/zookeeper/no-split-brain-in-zookeeper-2.yaml

format: quorate-trace/2
property: no-split-brain-in-zookeeper
says: "Each ZooKeeper epoch has at most one leader, and only a majority elects or commits. Wrong here: half of the weight elects a leader, though one server has one half and the two others have the other half"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { electionQuorum: half, groups: [ [ 1, 2, 3 ] ], weights: { "1": 2 } }
  budgets: { serverCrashes: 0, cuts: 4, writes: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 21, steps: 88, shrunkFrom: 3, shortest: true }
where: { what: a minority elects, leader: 1, voters: 1 }
steps:
  - action: CutLink # 1
    choice: { from: zk1, to: zk3, inFlight: dropped }
    changes:
      links.zk1>zk3: true → false
      budgets.cuts: 4 → 3
  - action: FollowerLeaves # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
  - action: ElectZooKeeperLeader # 3
    choice: { leader: 1, voters: [ 1 ] }
    changes:
      servers.1.role: looking → leading
      servers.1.acceptedEpoch: 1 → 2
      servers.1.currentEpoch: 1 → 2
      servers.1.lastProcessed: 1000002 → 2000000
