# ZOOKEEPER-1653: A follower that crashes after writing its leader's tree to a snapshot, but before writing the new epoch, refuses to start.
# 1. A leader restarts, so it remembers no committed transaction. It is elected again, and establishes the next epoch with one of its followers.
# 2. The other follower joins and receives the tree. It writes the tree to a snapshot, whose zxid is the beginning of the new epoch.
# 3. It crashes before it has written the epoch. The last zxid on its disk belongs to a later epoch than the current epoch on its disk, so it refuses to start.
# Fixed: An additional file says that an epoch is being written. A server that finds this file uses the epoch of its last zxid as its own.
#
# Violated: ZOOKEEPER-1653: A follower that crashes after writing its leader's tree to a snapshot, but before writing the new epoch, refuses to start.
# The trace has 15 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1653.yaml

format: quorate-trace/2
property: servers-start-from-their-disks
says: "ZOOKEEPER-1653: A follower that crashes after writing its leader's tree to a snapshot, but before writing the new epoch, refuses to start."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { serverCrashes: 2, writes: 0 }
found: { by: exhaustive, states: 2863, depth: 16, shortest: true }
where: { server: 2, what: its last transaction is of a later epoch than it is }
steps:
  - action: CrashServer # 1
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: leading → looking
      servers.3.tree.nodes./.pzxid: 1000002 → 0
      servers.3.tree.nodes./.creates: 2 → 0
      servers.3.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.lastProcessed: 1000002 → 0
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.round: 1 → 0
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000002 → 0
      peers.3.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 2 → 1
  - action: LearnerLeaves # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
  - action: LearnerLeaves # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: lost → "none"
  - action: RestartServer # 4
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      servers.{1,2,3}.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → synchronisation
      peers.{1,2}.leader: none → 3
      peers.{1,2}.connection: '"none" → open'
      peers.3.state: looking → leading
      peers.3.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.3.learners.2: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.3.proposedEpoch: none → 2
  - action: SynchroniseLearner # 6
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 7
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 8
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → [acknowledge]
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: PrepareForNewLeader # 9
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: "[acknowledge] → []"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
  - action: HandleAck # 10
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000002 → 2000000
      peers.3.phase: synchronisation → broadcast
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 2000000
      peers.3.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [3]}"
      history.quorum.before: "{} → {2000000: 1000002}"
  - action: SynchroniseLearner # 11
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: SNAP, zxid: 2000000, tree: {nodes: {/: {data: none, version: 0…  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 12
    choice: { server: 2 }
    changes:
      servers.2.lastProcessed: 1000002 → 2000000
      peers.2.synchronisation: "none → {mode: SNAP, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk3>zk2: "− {kind: SNAP, zxid: 2000000, tree: {nodes: {/: {data: none, version: 0…"
  - action: HandleNewLeader # 13
    choice: { server: 2 }
    changes:
      servers.2.snapshotZxid: 1000002 → 2000000
      peers.2.synchronisation.newLeader: none → [epoch, acknowledge]
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: CrashServer # 14
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 2000000 → 0
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.election.round: 1 → 0
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.synchronisation: "{mode: SNAP, notLogged: [], committed: [], newLeader: [epoch, acknowl… → none"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 15
    choice: { server: 2 }
    changes:
      history.quorum.refusals: "+ {server: 2, what: its last transaction is of a later epoch than it is}"
