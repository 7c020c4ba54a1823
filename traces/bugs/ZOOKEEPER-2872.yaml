# ZOOKEEPER-2872: A learner acknowledges its leader's snapshot before the snapshot is on disk, so after a power failure it starts with a gap in its history.
# 1. An observer is so far behind that its leader sends the whole tree. The observer writes it to a file, acknowledges, and logs the next transaction.
# 2. The power fails before the operating system has written the snapshot. The log is safe.
# 3. The observer starts from its older snapshot and the log. Its last transaction is the newest one that exists, so the leader sends nothing more. The observer serves a tree that lacks everything that was only in the lost snapshot.
# Fixed: The snapshot is forced to disk before the learner acknowledges.
#
# Violated: ZOOKEEPER-2872: A learner acknowledges its leader's snapshot before the snapshot is on disk, so after a power failure it starts with a gap in its history.
# The trace has 22 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2872.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-2872: A learner acknowledges its leader's snapshot before the snapshot is on disk, so after a power failure it starts with a gap in its history."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, observers: 1, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, logOnDisk: tooLarge,
    commitLogCount: 1, learnerSnapshot: unsynced }
  budgets: { timeouts: 1, transactions: 2, serverSnapshotLosses: 1, writes: 0 }
found: { by: exhaustive, states: 5545, depth: 23, shortest: true }
where: { what: a transaction is missing, zxid: 1000003, servers: [ 1, 2 ] }
steps:
  - action: LearnerTimesOut # 1
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 1 → none
      peers.2.state: observing → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 1, zxid: 0, epoch: 1} → none"
      peers.2.leader: 1 → none
      peers.2.connection: open → "none"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 2
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: upToDate → promised
      peers.1.learners.2.acceptedEpoch: 0 → 1
      peers.1.learners.2.lastZxid: 0 → 1000002
      peers.1.learners.2.hasAcknowledged: true → false
      peers.2.state: looking → observing
      peers.2.phase: election → synchronisation
      peers.2.leader: none → 1
      peers.2.connection: '"none" → open'
  - action: ProposeWrite # 3
    choice: { leader: 1 }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.transactions: 2 → 1
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.1.lastCommitted: 1000002 → 1000003
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 5
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog.0.zxid: 1000002 → 1000003
      peers.1.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
  - action: SynchroniseLearner # 6
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: promised → synchronising
      quorumChannels.zk1>zk2: "+ {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 7
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.synchronisation: "none → {mode: SNAP, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      peers.2.committedLog: "− {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk1>zk2: "− {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…"
  - action: HandleNewLeader # 8
    choice: { server: 2 }
    changes:
      servers.2.snapshot.nodes./shared.version: 0 → 1
      servers.2.snapshot.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.snapshotZxid: 1000002 → 1000003
      peers.2.synchronisation.newLeader: none → []
      peers.2.withoutSnapshot: "none → {snapshot: {nodes: {/: {data: none, version: 0, czxid: 0, mzxid: 0, p…"
      quorumChannels.zk1>zk2: "[{kind: NEWLEADER, epoch: 1}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: HandleAck # 9
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: synchronising → upToDate
      peers.1.learners.2.hasAcknowledged: false → true
      quorumChannels.zk1>zk2: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk2>zk1: "[{kind: ACK, zxid: 1000000}] → []"
  - action: HandleUpToDate # 10
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 1
      peers.2.phase: synchronisation → broadcast
      peers.2.synchronisation: "{mode: SNAP, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk2: "[{kind: UPTODATE}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: ProposeWrite # 11
    choice: { leader: 1 }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.1.lastProposed: 1000003 → 1000004
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: LogTransaction # 12
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.1.lastCommitted: 1000003 → 1000004
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk2: "+ {kind: INFORM, txn: {zxid: 1000004, changes: {/shared: {data: none, v…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: HandleInform # 13
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.commitQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk2: "− {kind: INFORM, txn: {zxid: 1000004, changes: {/shared: {data: none, v…"
  - action: LogTransaction # 14
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
  - action: CrashServer # 15
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 1 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000003 → 0
      peers.2.state: observing → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.leader: 1 → none
      peers.2.connection: open → "none"
      peers.2.commitQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk2>zk1: "[{kind: ACK, zxid: 1000000}] → []"
      budgets.serverCrashes: 1 → 0
  - action: RestartServerWithoutLeadersSnapshot # 16
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.snapshot.nodes./shared.version: 1 → 0
      servers.2.snapshot.nodes./shared.mzxid: 1000003 → 1000001
      servers.2.snapshotZxid: 1000003 → 1000002
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 2, czxid: 1000001, mzxid: 1000004, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000004
      peers.2.committedLog: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.2.withoutSnapshot: "{snapshot: {nodes: {/: {data: none, version: 0, czxid: 0, mzxid: 0, p… → none"
      budgets.serverSnapshotLosses: 1 → 0
  - action: FindLeader # 17
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: upToDate → promised
      peers.1.learners.2.lastZxid: 1000002 → 1000004
      peers.1.learners.2.hasAcknowledged: true → false
      peers.2.state: looking → observing
      peers.2.phase: election → synchronisation
      peers.2.leader: none → 1
      peers.2.connection: '"none" → open'
  - action: SynchroniseLearner # 18
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: promised → synchronising
      quorumChannels.zk1>zk2: "+ {kind: DIFF, zxid: 1000004}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 19
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk1>zk2: "− {kind: DIFF, zxid: 1000004}"
  - action: HandleNewLeader # 20
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[{kind: NEWLEADER, epoch: 1}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: HandleAck # 21
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: synchronising → upToDate
      peers.1.learners.2.hasAcknowledged: false → true
      quorumChannels.zk1>zk2: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk2>zk1: "[{kind: ACK, zxid: 1000000}] → []"
  - action: HandleUpToDate # 22
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 1
      peers.2.phase: synchronisation → broadcast
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk2: "[{kind: UPTODATE}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
