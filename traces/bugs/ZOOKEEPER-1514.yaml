# ZOOKEEPER-1514: If other servers report a server as their leader, it returns to their earlier election round, and leads without followers.
# 1. A leader restarts, and its followers do not notice this. They respond to its notification that they follow it, in the first round.
# 2. One follower then looks for a leader in the next round, and the former leader enters that round too. The response of the other follower arrives only now.
# 3. So a quorum has said that it leads. It goes back to the first round and leads there alone, while its followers are somewhere else.
# Fixed: If others name a server as their leader, the server accepts this only if they name its current round.
#
# Violated: ZOOKEEPER-1514: If other servers report a server as their leader, it returns to their earlier election round, and leads without followers.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1514.yaml

format: quorate-trace/2
property: leaders-are-voted-for
says: "ZOOKEEPER-1514: If other servers report a server as their leader, it returns to their earlier election round, and leads without followers."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, leaderRound: ignored, lateAnswers: dropped, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { writes: 0 }
found: { by: exhaustive, states: 692, depth: 9, shortest: true }
where: { what: back, leader: 3, round: 1 }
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
  - action: RestartServer # 2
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
  - action: HandleNotification # 3
    choice: { from: 3, to: 1 }
    changes:
      electionChannels.zk1>zk3: "+ {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk3>zk1: "− {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 4
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.received.1: "absent → {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      peers.3.election.outOfElection.1: "absent → {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk1>zk3: "− {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 5
    choice: { from: 3, to: 2 }
    changes:
      electionChannels.zk2>zk3: "+ {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk3>zk2: "− {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: LearnerLeaves # 6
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
  - action: HandleNotification # 7
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.round: 1 → 2
      peers.3.election.received.1.state: following → looking
      peers.3.election.received.1.round: 1 → 2
      peers.3.election.received.1.vote.leader: 3 → 1
      peers.3.election.received.1.vote.zxid: 0 → 1000002
      peers.3.election.received.3.round: 1 → 2
      electionChannels.zk1>zk3: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk3>zk1,zk3>zk2}: "+ {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 8
    choice: { from: 2, to: 3 }
    changes:
      peers.3.state: looking → leading
      peers.3.phase: election → discovery
      peers.3.election.round: 2 → 1
      peers.3.election.vote.zxid: 1000002 → 0
      peers.3.election.received.1: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}} → absent"
      peers.3.election.received.3: "{state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.3.election.outOfElection.1: "{state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}} → absent"
      electionChannels.zk2>zk3: "− {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
