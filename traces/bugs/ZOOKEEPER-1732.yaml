# ZOOKEEPER-1732: A server cannot join an ensemble that has a leader and a quorum, because its members name different election rounds for the same leader.
# 1. A leader crashes and restarts. One follower elects it in the next round, and waits for it.
# 2. The other follower has meanwhile elected a server that does not lead, and looks again in a later round. Its vote makes the former leader win that round. So the leader has a quorum with the waiting follower.
# 3. The other follower still looks for a leader. The leader and its follower name the same leader and the same epoch, but different rounds. It counts them as two leaders, neither of them with a quorum, and looks for a leader forever.
# Fixed: For servers outside an election, only the leader and its epoch are compared. As soon as a server serves, it names the epoch that the ensemble has agreed on.
#
# Violated: ZOOKEEPER-1732: A server cannot join an ensemble that has a leader and a quorum, because its members name different election rounds for the same leader.
# The trace has 1 step, and 29 after faults stop.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1732.yaml

format: quorate-trace/2
property: trees-converge
says: "ZOOKEEPER-1732: A server cannot join an ensemble that has a leader and a quorum, because its members name different election rounds for the same leader."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, sameVotes: whole, lateAnswers: dropped, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { serverCrashes: 2, writes: 0 }
found: { by: exhaustive, states: 2879, depth: 9, shortest: true }
where: { what: not serving, server: 1 }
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
healing:
  - action: LearnerLeaves # 1
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 3 → 1
      peers.1.election.vote.zxid: 0 → 1000002
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
      electionChannels.{zk1>zk2,zk1>zk3}: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
  - action: LearnerLeaves # 2
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 2
      peers.2.election.vote.leader: 3 → 2
      peers.2.election.vote.zxid: 0 → 1000002
      peers.2.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.2.leader: 3 → none
      peers.2.connection: lost → "none"
      electionChannels.{zk2>zk1,zk2>zk3}: "+ {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 3
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.vote.leader: 1 → 2
      peers.1.election.received.1.vote.leader: 1 → 2
      peers.1.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.1.election.isDecided: false → true
      electionChannels.{zk1>zk2,zk1>zk3}.0.vote.leader: 1 → 2
      electionChannels.zk2>zk1: "− {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: ConcludeElection # 4
    choice: { server: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → discovery
      peers.1.election.received.1: "{state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}} → absent"
      peers.1.election.received.2: "{state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}} → absent"
      peers.1.election.isDecided: true → false
      peers.1.leader: none → 2
  - action: RestartServer # 5
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
      peers.3.election.round: 0 → 1
      peers.3.election.vote: "none → {leader: 3, zxid: 1000002, epoch: 1}"
      peers.3.election.received.3: "absent → {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk3>zk1,zk3>zk2}: "+ {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 6
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.round: 1 → 2
      peers.3.election.received.3.round: 1 → 2
      peers.3.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.zk1>zk3: "− {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk3>zk1,zk3>zk2}.0.round: 1 → 2
  - action: HandleNotification # 7
    choice: { from: 3, to: 2 }
    changes:
      peers.2.election.vote.leader: 2 → 3
      peers.2.election.received.2.vote.leader: 2 → 3
      peers.2.election.received.3: "absent → {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      peers.2.election.isDecided: false → true
      electionChannels.zk2>zk1: "+ {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk3.0.vote.leader: 2 → 3
      electionChannels.zk3>zk2: "− {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: ConcludeElection # 8
    choice: { server: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → discovery
      peers.2.election.received.2: "{state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.2.election.received.3: "{state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.2.election.isDecided: true → false
      peers.2.leader: none → 3
  - action: LearnerLeaves # 9
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.election.round: 2 → 3
      peers.1.election.vote.leader: 2 → 1
      peers.1.election.received.1: "absent → {state: looking, round: 3, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.leader: 2 → none
      electionChannels.zk1>zk2.0.round: 2 → 3
      electionChannels.zk1>zk2.0.vote.leader: 2 → 1
      electionChannels.zk1>zk3: "+ {state: looking, round: 3, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 10
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.round: 2 → 3
      peers.3.election.received.1.round: 2 → 3
      peers.3.election.received.1.vote.leader: 2 → 1
      peers.3.election.received.3.round: 2 → 3
      electionChannels.zk1>zk3: "− {state: looking, round: 3, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      electionChannels.zk3>zk1.0.round: 2 → 3
      electionChannels.zk3>zk2: "+ {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 11
    choice: { from: 3, to: 1 }
    changes:
      peers.1.election.vote.leader: 1 → 3
      peers.1.election.received.1.vote.leader: 1 → 3
      peers.1.election.received.3: "absent → {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      peers.1.election.isDecided: false → true
      electionChannels.zk1>zk2.0.vote.leader: 1 → 3
      electionChannels.zk1>zk3: "+ {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.zk3>zk1: "− {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 12
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.received.1.vote.leader: 1 → 3
      peers.3.election.isDecided: false → true
      electionChannels.zk1>zk3: "− {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 13
    choice: { from: 3, to: 2 }
    changes:
      electionChannels.zk2>zk3.0.state: looking → following
      electionChannels.zk3>zk2: "− {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: ConcludeElection # 14
    choice: { server: 3 }
    changes:
      peers.3.state: looking → leading
      peers.3.phase: election → discovery
      peers.3.election.received.1: "{state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.3.election.received.3: "{state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.3.election.isDecided: true → false
      electionChannels.zk2>zk3: "− {state: following, round: 2, vote: {leader: 3, zxid: 1000002, epoch: …"
  - action: ConnectToLeader # 15
    choice: { server: 2 }
    changes:
      peers.2.connection: '"none" → open'
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 16
    choice: { leader: 3, learner: 2 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 17
    choice: { server: 2 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      peers.2.phase: discovery → synchronisation
      quorumChannels.zk2>zk3: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 18
    choice: { leader: 3, learner: 2 }
    changes:
      servers.3.currentEpoch: 1 → 2
      peers.3.phase: discovery → synchronisation
      peers.3.learners.2.phase: informed → promised
      peers.3.learners.2.lastZxid: 0 → 1000002
      peers.3.learners.2.hasPromised: false → true
      quorumChannels.zk2>zk3: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: SynchroniseLearner # 19
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 20
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 21
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 22
    choice: { leader: 3, learner: 2 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000002 → 2000000
      peers.3.phase: synchronisation → broadcast
      peers.3.election.vote.epoch: 1 → 2
      peers.3.learners.2.phase: synchronising → upToDate
      peers.3.learners.2.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 2000000
      peers.3.lastCommitted: 0 → 2000000
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [3]}"
      history.quorum.before: "{} → {2000000: 1000002}"
  - action: ResendNotification # 23
    choice: { from: 1, to: 3 }
    changes:
      electionChannels.zk1>zk3: "+ {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 24
    choice: { from: 1, to: 3 }
    changes:
      electionChannels.zk1>zk3: "− {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.zk3>zk1: "+ {state: leading, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 2}}"
  - action: HandleNotification # 25
    choice: { from: 3, to: 1 }
    changes:
      peers.1.election.received.3.state: looking → leading
      peers.1.election.received.3.vote.epoch: 1 → 2
      peers.1.election.outOfElection.3: "absent → {state: leading, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 2}}"
      peers.1.election.isDecided: true → false
      electionChannels.zk3>zk1: "− {state: leading, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 2}}"
  - action: HandleUpToDate # 26
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 3
      peers.2.phase: synchronisation → broadcast
      peers.2.election.vote.epoch: 1 → 2
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk2: "[{kind: UPTODATE}] → []"
  - action: HandleNotification # 27
    choice: { from: 1, to: 2 }
    changes:
      electionChannels.zk1>zk2: "− {state: looking, round: 3, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk1.0.state: looking → following
      electionChannels.zk2>zk1.0.vote.epoch: 1 → 2
  - action: HandleNotification # 28
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.outOfElection.2: "absent → {state: following, round: 2, vote: {leader: 3, zxid: 1000002, epoch: …"
      electionChannels.zk2>zk1: "− {state: following, round: 2, vote: {leader: 3, zxid: 1000002, epoch: …"
  - action: HandleAck # 29
    choice: { leader: 3, learner: 2 }
    changes:
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 2000000}] → []"
