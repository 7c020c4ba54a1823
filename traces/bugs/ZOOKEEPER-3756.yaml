# ZOOKEEPER-3756: While one server is unresponsive, the others do not receive each other's votes, and no leader is elected.
# 1. The leader disappears from the network. Connections to it are not refused, but time out.
# 2. The other two look for a leader. Each of them waits for the former leader before it sends its vote to the other one.
# Fixed: A server opens each election connection in a thread of its own.
#
# Violated: ZOOKEEPER-3756: While one server is unresponsive, the others do not receive each other's votes, and no leader is elected.
# The trace has 1 step, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-3756.yaml

format: quorate-trace/2
property: majorities-have-a-leader
says: "ZOOKEEPER-3756: While one server is unresponsive, the others do not receive each other's votes, and no leader is elected."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, lateAnswers: dropped, electionConnections: oneAfterAnother, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  sites: { leader: { processes: [ zk3 ], cuts: 1, failures: 0 } }
  budgets: { serverCrashes: 0, writes: 0 }
found: { by: exhaustive, states: 2, depth: 2, shortest: true }
where: { what: a majority without a leader }
steps:
  - action: CutSite # 1
    choice: { site: leader }
    changes:
      links.{zk1>zk3,zk2>zk3,zk3>zk1,zk3>zk2}: true → false
      budgets.cuts of leader: 1 → 0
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
      peers.1.connection: open → "none"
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
      peers.2.connection: open → "none"
      electionChannels.{zk2>zk1,zk2>zk3}: "+ {state: looking, round: 2, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: LeaderStepsDown # 3
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.round: 1 → 2
      peers.3.election.vote.zxid: 0 → 1000002
      peers.3.election.received.3: "absent → {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000002 → 0
      electionChannels.{zk3>zk1,zk3>zk2}: "+ {state: looking, round: 2, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
