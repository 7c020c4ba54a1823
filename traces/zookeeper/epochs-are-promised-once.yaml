# Violated: A running server never returns to an earlier epoch, and promises to follow each epoch only once. Wrong here: a learner follows a leader of an earlier epoch than it has accepted
# The trace has 22 steps.
# See it happen: quorate replay traces/zookeeper/epochs-are-promised-once.yaml

format: quorate-trace/2
property: epochs-are-promised-once
says: "A running server never returns to an earlier epoch, and promises to follow each epoch only once. Wrong here: a learner follows a leader of an earlier epoch than it has accepted"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, lateAnswers: dropped, earlierEpoch: accepted, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten,
    bootEpoch: fromLog, snapshotAfterTruncation: passedOver, truncatedLog: exact, logBeforeSync: dropped }
  budgets: { serverCrashes: 3, writes: 0 }
found: { by: exhaustive, states: 51187, depth: 23, shortest: true }
where: { server: 2, epoch: 2, before: 3 }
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
      budgets.serverCrashes: 3 → 2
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
      peers.2.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.2.proposedEpoch: none → 2
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: CrashServer # 7
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.election.round: 1 → 0
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.serverCrashes: 2 → 1
  - action: LeaderStepsDown # 8
    choice: { leader: 2 }
    changes:
      peers.2.state: leading → looking
      peers.2.phase: discovery → election
      peers.2.learners.1: "{phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, … → absent"
      peers.2.proposedEpoch: 2 → none
  - action: RestartServer # 9
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 10
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      peers.1.state: looking → following
      peers.{1,2}.phase: election → discovery
      peers.1.leader: none → 2
      peers.2.state: looking → leading
  - action: ConnectToLeader # 11
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk2: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 12
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.acceptedEpoch: 2 → 3
      peers.2.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.2.proposedEpoch: none → 3
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 3}]"
  - action: RestartServer # 13
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
  - action: CrashServer # 14
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 3}] → []"
      budgets.serverCrashes: 1 → 0
  - action: LeaderStepsDown # 15
    choice: { leader: 2 }
    changes:
      peers.2.state: leading → looking
      peers.2.phase: discovery → election
      peers.2.learners.1: "{phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, … → absent"
      peers.2.proposedEpoch: 3 → none
  - action: RestartServer # 16
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 17
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → discovery
      peers.{1,2}.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 18
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: ConnectToLeader # 19
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 3}"
  - action: HandleFollowerInfo # 20
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleFollowerInfo # 21
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 3, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 3}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 22
    choice: { server: 2 }
    changes:
      servers.2.acceptedEpoch: 3 → 2
      peers.2.phase: discovery → synchronisation
      quorumChannels.zk2>zk3: "+ {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
