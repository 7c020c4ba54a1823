# ZOOKEEPER-4882: A server whose disk was full for a moment has a gap in its log. After its next restart, it lacks a committed transaction.
# 1. The followers log a proposal, which commits it. The leader applies it before it has written it to its own log.
# 2. Writing fails. The server looks for a leader, with the transaction in memory.
# 3. It names that transaction as its last one, so nobody sends it again. The server serves, and its log lacks the transaction.
# Fixed: A change is proposed and not merged. With it, a server whose memory is ahead of its log loads its disk again.
#
# Violated: ZOOKEEPER-4882: A server whose disk was full for a moment has a gap in its log. After its next restart, it lacks a committed transaction.
# The trace has 15 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4882.yaml

format: quorate-trace/2
property: applied-transactions-are-logged
says: "ZOOKEEPER-4882: A server whose disk was full for a moment has a gap in its log. After its next restart, it lacks a committed transaction."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { serverCrashes: 0, diskErrors: 1, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 1145, depth: 16, shortest: true }
where: { server: 3, zxid: 1000003 }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 3
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleProposal # 4
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 5
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 6
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding.0.acks: "[] → [1]"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
  - action: HandleAck # 7
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 8
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: FailToLog # 9
    choice: { server: 3 }
    changes:
      servers.3.role: leading → looking
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000003 → 0
      peers.3.lastCommitted: 1000003 → 0
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[{kind: COMMIT, zxid: 1000003}] → []"
      budgets.diskErrors: 1 → 0
  - action: LearnerLeaves # 10
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: ElectZooKeeperLeader # 11
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      servers.{1,3}.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
      peers.1.state: looking → following
      peers.{1,3}.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.state: looking → leading
      peers.3.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000003, hasPromised: t…"
      peers.3.proposedEpoch: none → 2
      peers.3.newerSnapshot: "none → {zxid: 1000003, tree: {nodes: {/: {data: none, version: 0, czxid: 0, …"
  - action: SynchroniseLearner # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 13
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleNewLeader # 14
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 15
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000003 → 2000000
      peers.3.phase: synchronisation → broadcast
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 2000000
      peers.3.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [3]}"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 2000000: 1000002}"
