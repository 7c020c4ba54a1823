# ZOOKEEPER-3537: A server that looks for a leader does not join one that has just announced itself, because it checks older notifications instead of the current votes.
# 1. The leader crashes. The other two servers find each other in the next round, and one of them leads with both votes.
# 2. The third server returns and joins their round. It receives the vote of the server that will follow.
# 3. Then it receives the leader's notification that it leads. In this round, both servers have voted for this leader, which is a quorum. But the third server checks whether the leader leads only among notifications from outside the election, where this one is not recorded yet. So it continues to look for a leader until another notification arrives.
# Fixed: The server checks the votes of its round. For each vote, it remembers in which state the sender was.
#
# Violated: ZOOKEEPER-3537: A server that looks for a leader does not join one that has just announced itself, because it checks older notifications instead of the current votes.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-3537.yaml

format: quorate-trace/2
property: leaders-are-joined-when-heard
says: "ZOOKEEPER-3537: A server that looks for a leader does not join one that has just announced itself, because it checks older notifications instead of the current votes."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, leaderHeard: ever, lateAnswers: dropped, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { writes: 0 }
found: { by: exhaustive, states: 1951, depth: 11, shortest: true }
where: { server: 3, leader: 2, round: 2 }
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
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 3 → 1
      peers.1.election.vote.zxid: 0 → 1000002
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
      electionChannels.{zk1>zk2,zk1>zk3}: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
  - action: LearnerLeaves # 3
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
  - action: HandleNotification # 4
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.vote.leader: 1 → 2
      peers.1.election.received.1.vote.leader: 1 → 2
      peers.1.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.1.election.isDecided: false → true
      electionChannels.{zk1>zk2,zk1>zk3}.0.vote.leader: 1 → 2
      electionChannels.zk2>zk1: "− {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 5
    choice: { from: 1, to: 2 }
    changes:
      peers.2.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.2.election.isDecided: false → true
      electionChannels.zk1>zk2: "− {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: ConcludeElection # 6
    choice: { server: 2 }
    changes:
      peers.2.state: looking → leading
      peers.2.phase: election → discovery
      peers.2.election.received.1: "{state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}} → absent"
      peers.2.election.received.2: "{state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}} → absent"
      peers.2.election.isDecided: true → false
  - action: RestartServer # 7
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
  - action: HandleNotification # 8
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.round: 1 → 2
      peers.3.election.received.3.round: 1 → 2
      peers.3.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.zk1>zk3: "− {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk3>zk1,zk3>zk2}.0.round: 1 → 2
  - action: HandleNotification # 9
    choice: { from: 3, to: 2 }
    changes:
      electionChannels.zk2>zk3.0.state: looking → leading
      electionChannels.zk3>zk2: "− {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 10
    choice: { from: 2, to: 3 }
    changes:
      peers.3.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.3.election.outOfElection.2: "absent → {state: leading, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk3: "− {state: leading, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
