# ZOOKEEPER-3598: A server does not wait for its commit thread when it leaves its leader, so an old write can overwrite newer data.
# 1. The commit thread of a learner stalls just before it applies a write. The learner leaves its leader, and does not wait for the thread.
# 2. The learner rejoins, and applies that write and a later one.
# 3. The old thread continues, and overwrites the later write.
# Fixed: With `awaited` the server waits for the thread. ZooKeeper made that change, and reverted it before any release.
#
# Violated: ZOOKEEPER-3598: A server does not wait for its commit thread when it leaves its leader, so an old write can overwrite newer data.
# The trace has 21 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-3598.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-3598: A server does not wait for its commit thread when it leaves its leader, so an old write can overwrite newer data."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused }
  budgets: { serverCrashes: 0, stalledCommits: 1, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 24004, depth: 22, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000004, servers: [ 1, 3 ] }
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
  - action: ApplyCommitted # 6
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleCommit # 7
    choice: { server: 1 }
    changes:
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "[{kind: COMMIT, zxid: 1000003}] → []"
  - action: ProposeWrite # 8
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 1000004
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: LogTransaction # 9
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
  - action: HandleProposal # 10
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: LogTransaction # 11
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000004}]"
  - action: HandleAck # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastCommitted: 1000003 → 1000004
      peers.3.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000004}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: COMMIT, zxid: 1000004}]"
      quorumChannels.zk3>zk2: "+ {kind: COMMIT, zxid: 1000004}"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ApplyCommitted # 13
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 1 → 2
      servers.3.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.3.lastProcessed: 1000003 → 1000004
      peers.3.commitQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
  - action: LeaveWithStalledCommit # 14
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./shared.version: 0 → 2
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.1.lastProcessed: 1000002 → 1000004
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.pending: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…  + {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.1.stalledCommit: "absent → {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "[{kind: COMMIT, zxid: 1000004}] → []"
      budgets.stalledCommits: 1 → 0
  - action: FindLeader # 15
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000004
      peers.3.learners.1.hasAcknowledged: true → false
  - action: SynchroniseLearner # 16
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000004}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 17
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000004}"
  - action: HandleNewLeader # 18
    choice: { server: 1 }
    changes:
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
  - action: ApplyStalledCommit # 21
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 2 → 1
      servers.1.tree.nodes./shared.mzxid: 1000004 → 1000003
      peers.1.stalledCommit: "{zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10… → absent"
