# ZOOKEEPER-3104: If a leader applies a transaction while it sends its tree, the follower has this transaction only in memory, and under an older zxid.
# 1. A follower is too far behind, so the leader must send its tree. It queues NEWLEADER for this follower before it takes the snapshot.
# 2. While the leader sends the tree, it applies one more transaction, whose PROPOSAL and COMMIT are queued after NEWLEADER. The tree contains this transaction, but the zxid that is sent with the tree is older.
# 3. The follower stores the tree under the older zxid, acknowledges, and serves. So two servers report the same zxid and have different trees. If the follower crashes before the transaction itself arrives, the transaction is missing from its log too.
# Fixed: The leader queues NEWLEADER last, after the snapshot and after everything that the snapshot may contain.
#
# Violated: ZOOKEEPER-3104: If a leader applies a transaction while it sends its tree, the follower has this transaction only in memory, and under an older zxid.
# The trace has 24 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-3104.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-3104: If a leader applies a transaction while it sends its tree, the follower has this transaction only in memory, and under an older zxid."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, newLeaderOrder: beforeSnapshot,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, logOnDisk: tooLarge,
    commitLogCount: 1 }
  budgets: { serverCrashes: 0, timeouts: 1, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 82589, depth: 25, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000003, servers: [ 1, 2 ] }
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
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 1000004
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: LogTransaction # 3
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 4
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 5
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleProposal # 6
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: LogTransaction # 7
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "+ {kind: ACK, zxid: 1000004}"
  - action: HandleAck # 8
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "− {kind: ACK, zxid: 1000003}"
      quorumChannels.zk3>zk1: "[] → [{kind: COMMIT, zxid: 1000003}]"
      quorumChannels.zk3>zk2: "+ {kind: COMMIT, zxid: 1000003}"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 9
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog.0.zxid: 1000002 → 1000003
      peers.3.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
  - action: LogTransaction # 10
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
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
      peers.1.committedLog.0.zxid: 1000002 → 1000003
      peers.1.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
  - action: LearnerTimesOut # 13
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  − {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data:…"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 14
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
  - action: SynchroniseLearner # 15
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → serialising
      peers.3.learners.2.snapshot: "none → {zxid: 1000003, queued: [{kind: PROPOSAL, txn: {zxid: 1000004, change…"
  - action: HandleAck # 16
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.2.snapshot.queued: "+ {kind: COMMIT, zxid: 1000004}"
      peers.3.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastCommitted: 1000003 → 1000004
      peers.3.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000004}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: COMMIT, zxid: 1000004}]"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ApplyCommitted # 17
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 1 → 2
      servers.3.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.3.lastProcessed: 1000003 → 1000004
      peers.3.commitQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.committedLog.0.zxid: 1000003 → 1000004
      peers.3.committedLog.0.changes./shared.version: 1 → 2
      peers.3.committedLog.0.changes./shared.mzxid: 1000003 → 1000004
  - action: SendSnapshot # 18
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: serialising → synchronising
      peers.3.learners.2.snapshot: "{zxid: 1000003, queued: [{kind: PROPOSAL, txn: {zxid: 1000004, change… → none"
      quorumChannels.zk3>zk2: "+ {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…  + {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data:…"
  - action: HandleSynchronisation # 19
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./shared.version: 0 → 2
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.synchronisation: "none → {mode: SNAP, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      peers.2.committedLog: "− {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk3>zk2: "− {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…"
  - action: HandleProposal # 20
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.notLogged: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.synchronisation.lastReceived: absent → 1000004
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: HandleNewLeader # 21
    choice: { server: 2 }
    changes:
      servers.2.snapshot.nodes./shared.version: 0 → 2
      servers.2.snapshot.nodes./shared.mzxid: 1000001 → 1000004
      servers.2.snapshotZxid: 1000002 → 1000003
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk2: "− {kind: NEWLEADER, epoch: 1}"
  - action: HandleCommit # 22
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.committed: "[] → [1000004]"
      quorumChannels.zk3>zk2: "[{kind: COMMIT, zxid: 1000004}] → []"
  - action: HandleAck # 23
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: synchronising → upToDate
      peers.3.learners.2.hasAcknowledged: false → true
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 24
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 3
      peers.2.phase: synchronisation → broadcast
      peers.2.synchronisation: "{mode: SNAP, notLogged: [{zxid: 1000004, changes: {/shared: {data: no… → none"
      peers.2.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk2: "[{kind: UPTODATE}] → []"
