# ZOOKEEPER-1343: A new leader can propose an epoch that a follower has already accepted from another leader.
# 1. A leader has proposed an epoch, and one follower has accepted it. The follower leaves before a quorum has accepted the epoch.
# 2. The next leader does not know about this epoch. It adds one to the epoch that it has accepted itself, and so proposes the same epoch again.
# 3. The follower has already accepted this epoch, and cannot promise it to another leader.
# Fixed: A leader also bumps its epoch if a follower has accepted an equal one. Before, it did so only if a follower had accepted a greater one.
#
# Violated: ZOOKEEPER-1343: A new leader can propose an epoch that a follower has already accepted from another leader.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1343.yaml

format: quorate-trace/2
property: proposed-epochs-are-new
says: "ZOOKEEPER-1343: A new leader can propose an epoch that a follower has already accepted from another leader."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, epochChoice: aboveGreater, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { timeouts: 1, writes: 0 }
found: { by: exhaustive, states: 970, depth: 13, shortest: true }
where: { leader: 3, epoch: 2, learner: 1 }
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
      peers.2.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.2.proposedEpoch: none → 2
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 7
    choice: { server: 1 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk2: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: LearnerTimesOut # 8
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.leader: 2 → none
      peers.1.connection: open → "none"
      quorumChannels.zk1>zk2: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      budgets.timeouts: 1 → 0
  - action: RestartServer # 9
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 10
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      peers.1.state: looking → following
      peers.{1,3}.phase: election → discovery
      peers.1.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 11
    choice: { server: 1 }
    changes:
      peers.1.connection: '"none" → open'
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: HandleFollowerInfo # 12
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 2, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
