# Violated: Once faults stop, every proposal of a leader is committed. Wrong here: a leader that runs out of zxids continues into the next epoch
# The trace has 2 steps, and 19 after faults stop.
# See it happen: quorate replay traces/zookeeper/proposals-are-settled.yaml

format: quorate-trace/2
property: proposals-are-settled
says: "Once faults stop, every proposal of a leader is committed. Wrong here: a leader that runs out of zxids continues into the next epoch"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, zxidsPerEpoch: 3, election: oracleWithEpoch, lateAnswers: dropped, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, truncation: toCommitted, earlierAcknowledgements: forgotten, zxidRollover: goesOn,
    bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 0, transactions: 2, writes: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 11, steps: 147, shrunkFrom: 21 }
where: { leader: 3, zxid: 2000000 }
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
  - action: ProposeWrite # 2
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 2000000, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 2000000
      peers.3.logQueue: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 2000000, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 2000000: 1000003}"
healing:
  - action: LogTransaction # 1
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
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
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000000 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: COMMIT, zxid: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 7
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleAck # 8
    choice: { leader: 3, learner: 2 }
    changes:
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
  - action: LogTransaction # 9
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.logQueue: "− {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
  - action: HandleProposal # 10
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 2000000, changes: {/shared: {data: none,…"
  - action: HandleCommit # 11
    choice: { server: 1 }
    changes:
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "[{kind: COMMIT, zxid: 1000003}] → []"
  - action: ApplyCommitted # 12
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: LogTransaction # 13
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.logQueue: "− {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
  - action: HandleProposal # 14
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.pending: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 2000000, changes: {/shared: {data: none,…"
  - action: HandleCommit # 15
    choice: { server: 2 }
    changes:
      peers.2.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "[{kind: COMMIT, zxid: 1000003}] → []"
  - action: ApplyCommitted # 16
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: LogTransaction # 17
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.logQueue: "− {zxid: 2000000, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
  - action: HandleAck # 18
    choice: { leader: 3, learner: 1 }
    changes:
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
  - action: HandleAck # 19
    choice: { leader: 3, learner: 2 }
    changes:
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 2000000}] → []"
