# Violated: A leader proposes a later epoch than any that its connected learners have accepted. Wrong here: a leader whose own epoch is the largest proposes the epoch of a learner again
# The trace has 12 steps.
# See it happen: quorate replay traces/zookeeper/proposed-epochs-are-new.yaml

format: quorate-trace/2
property: proposed-epochs-are-new
says: "A leader proposes a later epoch than any that its connected learners have accepted. Wrong here: a leader whose own epoch is the largest proposes the epoch of a learner again"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, lateAnswers: dropped, epochChoice: aboveGreater, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, truncation: toCommitted, earlierAcknowledgements: forgotten, bootEpoch: fromLog,
    snapshotAfterTruncation: passedOver }
  budgets: { timeouts: 1, writes: 0 }
found: { by: random, seed: 1, path: "1896:0:0", runs: 5691, steps: 95343, shrunkFrom: 14, shortest: true }
where: { leader: 3, epoch: 2, learner: 2 }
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
      peers.3.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 1000002, hasPromised: t… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 1000002, hasPromised: t… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000000 → 0
      budgets.serverCrashes: 1 → 0
  - action: LearnerLeaves # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: lost → none
  - action: LearnerLeaves # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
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
  - action: LearnerTimesOut # 7
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.timeouts: 1 → 0
  - action: LeaderStepsDown # 8
    choice: { leader: 2 }
    changes:
      peers.2.state: leading → looking
      peers.2.phase: discovery → election
      peers.2.learners.1: "{phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, … → absent"
      peers.2.proposedEpoch: 2 → none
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
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → discovery
      peers.{1,2}.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 11
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: HandleFollowerInfo # 12
    choice: { leader: 3, learner: 2 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 2, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
