# ZOOKEEPER-2418: A leader with a slow disk synchronises a learner from its log and its memory, and leaves out the transactions between them.
# 1. A follower whose weight alone makes a quorum logs two transactions, so they are committed. The leader has logged neither of them, and remembers only the second one. With equal weights, it would take two of three servers, and six more steps.
# 2. An observer that lacks both transactions reconnects. Its last transaction is on the leader's disk. So the leader first sends what follows on its disk, which is nothing. Then it sends what it remembers.
# 3. The observer applies the second transaction without the first, and serves this tree from then on.
# Fixed: A leader that finds such a gap sends its whole tree.
#
# Violated: ZOOKEEPER-2418: A leader with a slow disk synchronises a learner from its log and its memory, and leaves out the transactions between them.
# The trace has 21 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2418.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-2418: A leader with a slow disk synchronises a learner from its log and its memory, and leaves out the transactions between them."
model: zookeeper
baseline: defaults-2026
config:
  servers: 2
  clients: 0
  zookeeper: { grain: server, observers: 1, groups: [ [ 1, 2 ] ], weights: { "1": 2 }, election: oracleWithEpoch,
    newLeaderSteps: atOnce, snapshotTransfer: atOnce, truncation: toCommitted, earlierAcknowledgements: forgotten,
    logGap: missed, commitLogCount: 1 }
  budgets: { serverCrashes: 0, timeouts: 1, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 27819, depth: 22, shortest: true }
where: { what: a transaction is missing, zxid: 1000003, servers: [ 2, 3 ] }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 2 }
    changes:
      peers.2.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastProposed: 1000002 → 1000003
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 2 → 1
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: ProposeWrite # 2
    choice: { leader: 2 }
    changes:
      peers.2.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.2.lastProposed: 1000003 → 1000004
      peers.2.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk1: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: HandleProposal # 3
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleProposal # 5
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: LogTransaction # 6
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk2: "+ {kind: ACK, zxid: 1000004}"
  - action: HandleAck # 7
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastCommitted: 1000002 → 1000003
      peers.2.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "− {kind: ACK, zxid: 1000003}"
      quorumChannels.zk2>zk1: "[] → [{kind: COMMIT, zxid: 1000003}]"
      quorumChannels.zk2>zk3: "+ {kind: INFORM, txn: {zxid: 1000003, changes: {/shared: {data: none, v…"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 8
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog.0.zxid: 1000002 → 1000003
      peers.2.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
  - action: HandleAck # 9
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.2.lastCommitted: 1000003 → 1000004
      peers.2.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 1000004}] → []"
      quorumChannels.zk2>zk1: "+ {kind: COMMIT, zxid: 1000004}"
      quorumChannels.zk2>zk3: "+ {kind: INFORM, txn: {zxid: 1000004, changes: {/shared: {data: none, v…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ApplyCommitted # 10
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./shared.version: 1 → 2
      servers.2.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.2.lastProcessed: 1000003 → 1000004
      peers.2.commitQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.committedLog.0.zxid: 1000003 → 1000004
      peers.2.committedLog.0.changes./shared.version: 1 → 2
      peers.2.committedLog.0.changes./shared.mzxid: 1000003 → 1000004
  - action: LearnerTimesOut # 11
    choice: { server: 3 }
    changes:
      servers.3.role: following → looking
      servers.3.leader: 2 → none
      peers.3.state: observing → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 2, zxid: 0, epoch: 1} → none"
      peers.3.leader: 2 → none
      peers.3.connection: open → "none"
      quorumChannels.zk2>zk3: "− {kind: INFORM, txn: {zxid: 1000003, changes: {/shared: {data: none, v…  − {kind: INFORM, txn: {zxid: 1000004, changes: {/shared: {data: n…"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 12
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: upToDate → promised
      peers.2.learners.3.acceptedEpoch: 0 → 1
      peers.2.learners.3.lastZxid: 0 → 1000002
      peers.2.learners.3.hasAcknowledged: true → false
      peers.3.state: looking → observing
      peers.3.phase: election → synchronisation
      peers.3.leader: none → 2
      peers.3.connection: '"none" → open'
  - action: SynchroniseLearner # 13
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: promised → synchronising
      quorumChannels.zk2>zk3: "+ {kind: DIFF, zxid: 1000004}  + {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000004}  +…"
  - action: HandleSynchronisation # 14
    choice: { server: 3 }
    changes:
      peers.3.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk3: "− {kind: DIFF, zxid: 1000004}"
  - action: LogTransaction # 15
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 16
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.notLogged: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: HandleCommit # 17
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.committed: "[] → [1000004]"
      quorumChannels.zk2>zk3: "− {kind: COMMIT, zxid: 1000004}"
  - action: HandleNewLeader # 18
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[{kind: NEWLEADER, epoch: 1}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: HandleAck # 19
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: synchronising → upToDate
      peers.2.learners.3.hasAcknowledged: false → true
      quorumChannels.zk2>zk3: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk3>zk2: "[{kind: ACK, zxid: 1000000}] → []"
  - action: HandleUpToDate # 20
    choice: { server: 3 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
      peers.3.phase: synchronisation → broadcast
      peers.3.synchronisation: "{mode: DIFF, notLogged: [{zxid: 1000004, changes: {/shared: {data: no… → none"
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: UPTODATE}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: ApplyCommitted # 21
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 2
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.3.lastProcessed: 1000002 → 1000004
      peers.3.commitQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.committedLog.0.zxid: 1000002 → 1000004
      peers.3.committedLog.0.changes./shared: "absent → {data: none, version: 2, czxid: 1000001, mzxid: 1000004, pzxid: 10000…"
