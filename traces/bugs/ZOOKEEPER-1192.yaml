# ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch.
# 1. A leader proposes an epoch to a connected follower. It starts to synchronise at once, before the follower has promised anything.
# 2. If that follower leaves now, another leader can propose the same epoch, because no other server has stored it.
# Fixed: A leader waits until a quorum has acknowledged the epoch.
#
# Violated: ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1192.yaml

format: quorate-trace/2
property: epochs-begin-with-a-majority
says: "ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, epochAcknowledgements: none, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { writes: 0 }
found: { by: exhaustive, states: 32, depth: 7, shortest: true }
where: { leader: 2 }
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
      budgets.serverCrashes: 1 → 0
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
  - action: ElectZooKeeperLeader # 4
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      peers.1.state: looking → following
      peers.{1,2}.phase: election → discovery
      peers.1.leader: none → 2
      peers.2.state: looking → leading
  - action: ConnectToLeader # 5
    choice: { server: 1 }
    changes:
      peers.1.connection: '"none" → open'
      quorumChannels.zk1>zk2: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 6
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      servers.2.currentEpoch: 1 → 2
      peers.2.phase: discovery → synchronisation
      peers.2.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.2.proposedEpoch: none → 2
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
