# ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch.
# 1. A leader proposes an epoch to a connected follower. It starts to synchronise at once, before the follower has promised anything.
# 2. The follower leaves it. Another leader proposes the same epoch, because no server has stored it.
# 3. Both leaders are established in the same epoch.
# Fixed: A leader waits until a quorum has acknowledged the epoch.
#
# Violated: ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch.
# by 27 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1192.yaml

property: no-split-brain-in-zookeeper
says: "ZOOKEEPER-1192: A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, epochAcknowledgements: none, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { timeouts: 2, writes: 0 }
found: { by: exhaustive, states: 45591, depth: 28, shortest: true }
where: { what: two leaders in an epoch, leader: 2, epoch: 2, rival: 3 }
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
      peers.1.connection: lost → none
  - action: LearnerLeaves # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: lost → none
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
      peers.1.connection: none → open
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
  - action: LearnerTimesOut # 7
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.timeouts: 2 → 1
  - action: RestartServer # 8
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 9
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      peers.1.state: looking → following
      peers.{1,3}.phase: election → discovery
      peers.1.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 10
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 11
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
      peers.3.phase: discovery → synchronisation
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 12
    choice: { server: 1 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk3: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 13
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: informed → promised
      peers.3.learners.1.lastZxid: 0 → 1000002
      quorumChannels.zk1>zk3: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: SynchroniseLearner # 14
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 15
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 16
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 17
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
  - action: LearnerTimesOut # 18
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 19
    choice: { leader: 2, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → discovery
      peers.1.leader: none → 2
  - action: ConnectToLeader # 20
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      peers.2.learners.1.phase: informed → closed
      quorumChannels.zk1>zk2: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: HandleFollowerInfo # 21
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: closed → informed
      peers.2.learners.1.acceptedEpoch: 1 → 2
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 22
    choice: { server: 1 }
    changes:
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk2: "+ {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 23
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: informed → promised
      peers.2.learners.1.lastZxid: 0 → 1000002
      quorumChannels.zk1>zk2: "− {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
  - action: SynchroniseLearner # 24
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 25
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 26
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 27
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 2000000
      peers.2.phase: synchronisation → broadcast
      peers.2.learners.1.phase: synchronising → upToDate
      peers.2.learners.1.hasAcknowledged: false → true
      peers.2.lastProposed: 0 → 2000000
      peers.2.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders.2: "[3] → [2, 3]"
