# ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left.
# 1. Two servers have a vote, and a third one is an observer. The follower believes that its leader is lost, and looks for a leader.
# 2. The leader still has the observer, and counts two of two. So it does not step down.
# 3. The follower learns that the leader leads. But a quorum must confirm this, and there is no other server that could. So the follower looks for a leader forever, and serves no clients.
# Fixed: The leader counts only servers that have a vote.
#
# Violated: ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left.
# The trace has 1 step, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1294.yaml

format: quorate-trace/2
property: trees-converge
says: "ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left."
model: zookeeper
baseline: defaults-2026
config:
  servers: 2
  clients: 0
  zookeeper: { grain: server, observers: 1, lateAnswers: dropped, leaderSupport: learners, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { serverCrashes: 0, timeouts: 1, writes: 0 }
found: { by: exhaustive, states: 3, depth: 2, shortest: true }
where: { what: no leader }
steps:
  - action: LearnerTimesOut # 1
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 2 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 2 → 1
      peers.1.election.vote.zxid: 0 → 1000002
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.election.formerVote: "none → {leader: 2, zxid: 0, epoch: 1}"
      peers.1.leader: 2 → none
      peers.1.connection: open → "none"
      electionChannels.zk1>zk2: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      budgets.timeouts: 1 → 0
healing:
  - action: HandleNotification # 1
    choice: { from: 1, to: 2 }
    changes:
      electionChannels.zk1>zk2: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk1: "+ {state: leading, round: 1, vote: {leader: 2, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 2
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.outOfElection.2: "absent → {state: leading, round: 1, vote: {leader: 2, zxid: 0, epoch: 1}}"
      electionChannels.zk2>zk1: "− {state: leading, round: 1, vote: {leader: 2, zxid: 0, epoch: 1}}"
