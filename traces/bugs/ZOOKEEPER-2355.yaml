# ZOOKEEPER-2355: A follower that is interrupted while it is synchronised counts missing transactions as applied, so an ephemeral node can stay in its tree forever.
# 1. A follower lacks a transaction, for example the end of a session. It connects to its leader and receives DIFF, which names the zxid that it will reach. The follower uses this zxid as its own.
# 2. Before it has applied the transaction, it loses the leader. Its database stays in memory, with the zxid of a transaction that it does not have.
# 3. It reconnects and reports that zxid. For the leader, it lacks nothing. So it serves a tree that still contains the session and its ephemeral node.
# Fixed: The follower no longer uses the zxid in DIFF as its own zxid. Its own zxid now moves with each transaction that it applies.
#
# Violated: ZOOKEEPER-2355: A follower that is interrupted while it is synchronised counts missing transactions as applied, so an ephemeral node can stay in its tree forever.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2355.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-2355: A follower that is interrupted while it is synchronised counts missing transactions as applied, so an ephemeral node can stay in its tree forever."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, differenceZxid: atOnce }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 7310, depth: 18, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000003, servers: [ 2, 3 ] }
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
  - action: ApplyCommitted # 6
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: LearnerTimesOut # 7
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  − {kind: COMMIT, zxid: 1000003}"
      budgets.timeouts: 2 → 1
  - action: FindLeader # 8
    choice: { leader: 3, learner: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → synchronisation
      peers.2.leader: none → 3
      peers.2.connection: '"none" → open'
      peers.3.learners.2.phase: upToDate → promised
      peers.3.learners.2.acceptedEpoch: 0 → 1
      peers.3.learners.2.lastZxid: 0 → 1000002
      peers.3.learners.2.hasAcknowledged: true → false
  - action: SynchroniseLearner # 9
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 10
    choice: { server: 2 }
    changes:
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000003}"
  - action: LearnerTimesOut # 11
    choice: { server: 2 }
    changes:
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl… → none"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  − {kind: COMMIT, zxid: 1000003}  − {kind: NEWLEADER, epoch: 1}"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 12
    choice: { leader: 3, learner: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → synchronisation
      peers.2.leader: none → 3
      peers.2.connection: '"none" → open'
      peers.3.learners.2.phase: synchronising → promised
      peers.3.learners.2.lastZxid: 1000002 → 1000003
  - action: SynchroniseLearner # 13
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000003}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 14
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleNewLeader # 15
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 16
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: synchronising → upToDate
      peers.3.learners.2.hasAcknowledged: false → true
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 17
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 3
      peers.2.phase: synchronisation → broadcast
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk2: "[{kind: UPTODATE}] → []"
