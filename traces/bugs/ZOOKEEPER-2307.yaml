# ZOOKEEPER-2307: A server that fails to write its accepted epoch uses this epoch anyway, and refuses to start after its next crash.
# 1. A leader has used up the transaction counter of its epoch. It is elected again and proposes a new epoch. A follower stores this epoch in memory, fails to write it to disk, and leaves the leader.
# 2. The follower returns. It cannot promise the same epoch again, but another follower has promised it. So the leader synchronises the first follower, which writes the epoch to disk as its current one.
# 3. The follower crashes. On its disk, the accepted epoch is smaller than the current epoch, so it refuses to start.
# Fixed: A server first writes an epoch to its file, and only then uses it in memory.
#
# Violated: ZOOKEEPER-2307: A server that fails to write its accepted epoch uses this epoch anyway, and refuses to start after its next crash.
# The trace has 21 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2307.yaml

format: quorate-trace/2
property: servers-start-from-their-disks
says: "ZOOKEEPER-2307: A server that fails to write its accepted epoch uses this epoch anyway, and refuses to start after its next crash."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, zxidsPerEpoch: 2, election: oracle, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, epochFiles: memoryFirst, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { epochWriteFailures: 1, writes: 0 }
found: { by: exhaustive, states: 20912, depth: 22, shortest: true }
where: { server: 2, what: it is of a later epoch than it has accepted }
steps:
  - action: LeaderStepsDown # 1
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000002 → 0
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
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → discovery
      peers.{1,2}.leader: none → 3
      peers.3.state: looking → leading
  - action: ConnectToLeader # 5
    choice: { server: 1 }
    changes:
      peers.1.connection: '"none" → open'
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: ConnectToLeader # 6
    choice: { server: 2 }
    changes:
      peers.2.connection: '"none" → open'
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 7
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleFollowerInfo # 8
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 9
    choice: { server: 1 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk3: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 10
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.currentEpoch: 1 → 2
      peers.3.phase: discovery → synchronisation
      peers.3.learners.1.phase: informed → promised
      peers.3.learners.1.lastZxid: 0 → 1000002
      peers.3.learners.1.hasPromised: false → true
      quorumChannels.zk1>zk3: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: FailToWriteEpoch # 11
    choice: { server: 2 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      peers.2.state: following → looking
      peers.2.phase: discovery → election
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.acceptedOnDisk: none → 1
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.epochWriteFailures: 1 → 0
  - action: FindLeader # 12
    choice: { leader: 3, learner: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → discovery
      peers.2.leader: none → 3
  - action: ConnectToLeader # 13
    choice: { server: 2 }
    changes:
      peers.2.connection: '"none" → open'
      peers.3.learners.2.phase: informed → closed
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: HandleFollowerInfo # 14
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: closed → informed
      peers.3.learners.2.acceptedEpoch: 1 → 2
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 15
    choice: { server: 2 }
    changes:
      peers.2.phase: discovery → synchronisation
      quorumChannels.zk2>zk3: "+ {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 16
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: informed → promised
      peers.3.learners.2.lastZxid: 0 → 1000002
      quorumChannels.zk2>zk3: "− {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
  - action: SynchroniseLearner # 17
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 18
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 19
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: CrashServer # 20
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.election.round: 1 → 0
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 21
    choice: { server: 2 }
    changes:
      history.quorum.refusals: "+ {server: 2, what: it is of a later epoch than it has accepted}"
