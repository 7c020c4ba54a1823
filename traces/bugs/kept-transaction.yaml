# kept-transaction: TRUNC to a zxid that a follower has only in a snapshot leaves one transaction too many, so that server can permanently serve a write that was never committed.
# 1. A follower gets a committed write in a snapshot only, as after SNAP. Here the leader has sent TRUNC, and then the write with its commit.
# 2. The follower logs the next proposal, and connects again. The leader sends TRUNC to the first write. That one is not in the log, so the cut comes after the proposal.
# 3. The follower serves the proposal, which is not committed. With three servers a new leader can discard it, and then only this server has it, for good.
# Fixed: No fix is known, because the bug is unreported. In the model, the learner cuts its log before the first transaction above the zxid.
#
# Violated: kept-transaction: TRUNC to a zxid that a follower has only in a snapshot leaves one transaction too many, so that server can permanently serve a write that was never committed.
# The trace has 25 steps.
# See it happen: quorate replay traces/bugs/kept-transaction.yaml

format: quorate-trace/2
property: servers-agree
says: "kept-transaction: TRUNC to a zxid that a follower has only in a snapshot leaves one transaction too many, so that server can permanently serve a write that was never committed."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 277752, depth: 26, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000003, servers: [ 1, 3 ] }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 2 → 1
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 2
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 3
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: COMMIT, zxid: 1000003}]"
      quorumChannels.zk3>zk2: "+ {kind: COMMIT, zxid: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: LearnerTimesOut # 6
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
      peers.1.connection: open → "none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "[{kind: COMMIT, zxid: 1000003}] → []"
      budgets.timeouts: 2 → 1
  - action: FindLeader # 7
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000003
      peers.3.learners.1.hasAcknowledged: true → false
  - action: SynchroniseLearner # 8
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: TRUNC, zxid: 1000002}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  …"
  - action: HandleSynchronisation # 9
    choice: { server: 1 }
    changes:
      servers.1.log: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 1 → 0
      servers.1.tree.nodes./shared.mzxid: 1000003 → 1000001
      servers.1.lastProcessed: 1000003 → 1000002
      peers.1.synchronisation: "none → {mode: TRUNC, notLogged: [], committed: [], newLeader: none, toAcknow…"
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 1000003, changes: {/shared: {data: n…"
      quorumChannels.zk3>zk1: "− {kind: TRUNC, zxid: 1000002}"
  - action: ApplyCommitted # 10
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 11
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 12
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 13
    choice: { server: 1 }
    changes:
      servers.1.snapshot.nodes./shared.version: 0 → 1
      servers.1.snapshot.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.snapshotZxid: 1000002 → 1000003
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 14
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 15
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: TRUNC, notLogged: [], committed: [], newLeader: [], toAcknowle… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
  - action: ProposeWrite # 16
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 1000004
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: HandleProposal # 17
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: LearnerTimesOut # 18
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      servers.1.tree.nodes./shared.version: 1 → 2
      servers.1.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.1.lastProcessed: 1000003 → 1000004
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 19
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.lastZxid: 1000003 → 1000004
      peers.3.learners.1.hasAcknowledged: true → false
  - action: SynchroniseLearner # 20
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: TRUNC, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 21
    choice: { server: 1 }
    changes:
      servers.1.lastProcessed: 1000004 → 1000003
      peers.1.synchronisation: "none → {mode: TRUNC, notLogged: [], committed: [], newLeader: none, toAcknow…"
      peers.1.committedLog: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: TRUNC, zxid: 1000003}"
  - action: HandleProposal # 22
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000004
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: HandleNewLeader # 23
    choice: { server: 1 }
    changes:
      servers.1.snapshot.nodes./shared.version: 1 → 2
      servers.1.snapshot.nodes./shared.mzxid: 1000003 → 1000004
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 24
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 25
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: TRUNC, notLogged: [{zxid: 1000004, changes: {/shared: {data: n… → none"
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
