# ZOOKEEPER-1748: A firewall drops the idle election connection between two servers. Both keep using it, so they cannot elect a leader.
# 1. The election connection between the two followers dies. Neither of them notices, because they have nothing to send.
# 2. The leader crashes. Each of the others votes, and the votes get lost.
# Fixed: Since 3.4.11 and 3.5.4, the system property zookeeper.tcpKeepAlive switches keepalive on. It is off by default.
#
# Violated: ZOOKEEPER-1748: A firewall drops the idle election connection between two servers. Both keep using it, so they cannot elect a leader.
# The trace has 2 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1748.yaml

format: quorate-trace/2
property: majorities-have-a-leader
says: "ZOOKEEPER-1748: A firewall drops the idle election connection between two servers. Both keep using it, so they cannot elect a leader."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, lateAnswers: dropped, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { staleConnections: 1, writes: 0 }
found: { by: exhaustive, states: 22, depth: 3, shortest: true }
where: { what: a majority without a leader }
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
  - action: LoseVoteConnection # 2
    choice: { server: 1, other: 2 }
    changes:
      links.zk1 votes>zk2 votes: true → false
      budgets.staleConnections: 1 → 0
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
