# Violated: A LOOKING server joins a leader that announces itself, if a majority votes for that leader in the same round. Wrong here: a server joins a leader that said in an earlier round that it leads
# The trace has 10 steps.
# See it happen: quorate replay traces/zookeeper/leaders-are-joined-when-heard.yaml

format: quorate-trace/2
property: leaders-are-joined-when-heard
says: "A LOOKING server joins a leader that announces itself, if a majority votes for that leader in the same round. Wrong here: a server joins a leader that said in an earlier round that it leads"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, leaderHeard: ever, lateAnswers: dropped, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    truncation: toCommitted, earlierAcknowledgements: forgotten, bootEpoch: fromLog,
    snapshotAfterTruncation: passedOver }
  budgets: { writes: 0 }
found: { by: random, seed: 1, path: "29:0:0", runs: 530, steps: 7886, shrunkFrom: 14, shortest: true }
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
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 3 → 1
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.leader: 3 → none
      peers.1.connection: lost → none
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
      peers.2.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      peers.2.leader: 3 → none
      peers.2.connection: lost → none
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
