# ZOOKEEPER-4925: A follower does not remember the transactions that it applied during synchronisation, so as a leader it can send others a history with a gap.
# 1. A follower remembers the transactions that it has applied in the normal way, and leaves its leader.
# 2. It is synchronised. It receives another transaction by DIFF, and logs and applies it before it acknowledges NEWLEADER. But it does not remember this transaction.
# 3. It treats the range of transactions that it remembers as complete. If it later synchronises a server from before the gap, that server would lack the transaction forever.
# Fixed: The follower remembers these transactions, and rejects a transaction that would leave a gap.
#
# Violated: ZOOKEEPER-4925: A follower does not remember the transactions that it applied during synchronisation, so as a leader it can send others a history with a gap.
# The trace has 14 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4925.yaml

format: quorate-trace/2
property: remembered-transactions-have-no-gaps
says: "ZOOKEEPER-4925: A follower does not remember the transactions that it applied during synchronisation, so as a leader it can send others a history with a gap."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, syncedTransactions: notRemembered }
  budgets: { serverCrashes: 0, timeouts: 1, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 1136, depth: 15, shortest: true }
where: { server: 1, zxid: 1000003 }
steps:
  - action: LearnerTimesOut # 1
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 2
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000002
      peers.3.learners.1.hasAcknowledged: true → false
  - action: ProposeWrite # 3
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 4
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 5
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 6
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 7
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: SynchroniseLearner # 8
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 9
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleProposal # 10
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 11
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.committed: "[] → [1000003]"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 12
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.committed: "[1000003] → []"
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 13
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 14
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
