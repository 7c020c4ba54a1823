# Violated: A crashed server can always restart from its disk. Wrong here: a server uses an epoch that it could not write to disk
# The trace has 22 steps.
# See it happen: quorate replay traces/zookeeper/servers-start-from-their-disks.yaml

format: quorate-trace/2
property: servers-start-from-their-disks
says: "A crashed server can always restart from its disk. Wrong here: a server uses an epoch that it could not write to disk"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, lateAnswers: dropped, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    truncation: toCommitted, earlierAcknowledgements: forgotten, epochFiles: memoryFirst, bootEpoch: fromLog,
    snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 2, timeouts: 1, epochWriteFailures: 1, writes: 0 }
found: { by: random, seed: 1, path: "140:0:0", runs: 641, steps: 14578, shrunkFrom: 30, searchedTo: 17 }
where: { server: 1, what: it is of a later epoch than it has accepted }
steps:
  - action: CrashServer # 1
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → none
      budgets.serverCrashes: 2 → 1
  - action: LearnerTimesOut # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      budgets.timeouts: 1 → 0
  - action: LeaderStepsDown # 3
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 1000002, hasPromised: t… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 1000002, hasPromised: t… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000000 → 0
  - action: RestartServer # 4
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → discovery
      peers.{1,2}.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 6
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: ConnectToLeader # 7
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 8
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: FailToWriteEpoch # 9
    choice: { server: 1 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      peers.1.acceptedOnDisk: none → 1
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.epochWriteFailures: 1 → 0
  - action: FindLeader # 10
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → discovery
      peers.1.leader: none → 3
  - action: ConnectToLeader # 11
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      peers.3.learners.1: "{phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, … → absent"
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: HandleFollowerInfo # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 2, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 13
    choice: { server: 1 }
    changes:
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk3: "+ {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleFollowerInfo # 14
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 15
    choice: { server: 2 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      peers.2.phase: discovery → synchronisation
      quorumChannels.zk2>zk3: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 16
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: informed → promised
      peers.3.learners.1.lastZxid: 0 → 1000002
      quorumChannels.zk1>zk3: "− {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
  - action: HandleAckEpoch # 17
    choice: { leader: 3, learner: 2 }
    changes:
      servers.3.currentEpoch: 1 → 2
      peers.3.phase: discovery → synchronisation
      peers.3.learners.2.phase: informed → promised
      peers.3.learners.2.lastZxid: 0 → 1000002
      peers.3.learners.2.hasPromised: false → true
      quorumChannels.zk2>zk3: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: SynchroniseLearner # 18
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 19
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 20
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: CrashServer # 21
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.election.round: 1 → 0
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 22
    choice: { server: 1 }
    changes:
      history.quorum.refusals: "+ {server: 1, what: it is of a later epoch than it has accepted}"
