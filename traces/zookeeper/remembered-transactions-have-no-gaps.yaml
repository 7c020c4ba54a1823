# Violated: The committed transactions that a server caches for synchronisation have no gaps. Wrong here: a server does not remember the transactions that it applied during synchronisation
# The trace has 20 steps.
# See it happen: quorate replay traces/zookeeper/remembered-transactions-have-no-gaps.yaml

format: quorate-trace/2
property: remembered-transactions-have-no-gaps
says: "The committed transactions that a server caches for synchronisation have no gaps. Wrong here: a server does not remember the transactions that it applied during synchronisation"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, lateAnswers: dropped, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, truncation: toCommitted, earlierAcknowledgements: forgotten,
    syncedTransactions: notRemembered, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 0, timeouts: 1, transactions: 2, writes: 0 }
found: { by: random, seed: 1, path: "15:0:0", runs: 405, steps: 10101, shrunkFrom: 30, shortest: true }
where: { server: 1, zxid: 1000004 }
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
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleProposal # 3
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LearnerTimesOut # 4
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: none → open
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 1000002 → 1000003
      peers.3.learners.1.hasAcknowledged: true → false
  - action: LogTransaction # 6
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: LogTransaction # 7
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: ProposeWrite # 8
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 1000004
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk2: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: HandleAck # 9
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000000 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk2: "+ {kind: COMMIT, zxid: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: HandleProposal # 10
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: LogTransaction # 11
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000004}]"
  - action: LogTransaction # 12
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
  - action: HandleAck # 13
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastCommitted: 1000003 → 1000004
      peers.3.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000004}] → []"
      quorumChannels.zk3>zk2: "+ {kind: COMMIT, zxid: 1000004}"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: SynchroniseLearner # 14
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000004}  + {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000004}  +…"
  - action: HandleSynchronisation # 15
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000004}"
  - action: HandleProposal # 16
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: HandleCommit # 17
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.committed: "[] → [1000004]"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000004}"
  - action: HandleNewLeader # 18
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      servers.1.tree.nodes./shared.version: 1 → 2
      servers.1.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.1.lastProcessed: 1000003 → 1000004
      peers.1.synchronisation.notLogged: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.synchronisation.committed: "[1000004] → []"
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 19
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 20
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
