# ZOOKEEPER-2325: A server whose snapshots are all missing or empty starts from its log alone, and serves a tree that lacks everything from before the log.
# 1. A write is committed. Both servers, a voter and an observer, have it in their logs.
# 2. The observer crashes and loses its snapshots. It starts from its log, whose only transaction is the newest one that exists. So it believes that an empty tree with this one write is complete.
# 3. It joins the leader, and lacks nothing as far as the leader knows. So it serves a different tree at the same zxid.
# Fixed: A server that finds transactions in its log but no snapshot refuses to start.
#
# Violated: ZOOKEEPER-2325: A server whose snapshots are all missing or empty starts from its log alone, and serves a tree that lacks everything from before the log.
# The trace has 13 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2325.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-2325: A server whose snapshots are all missing or empty starts from its log alone, and serves a tree that lacks everything from before the log."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, observers: 1, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, missingSnapshot: startsEmpty }
  budgets: { transactions: 1, serverSnapshotLosses: 1, writes: 0 }
found: { by: exhaustive, states: 311, depth: 14, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000003, servers: [ 1, 2 ] }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 1 }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 2
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.1.lastCommitted: 1000002 → 1000003
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "+ {kind: INFORM, txn: {zxid: 1000003, changes: {/shared: {data: none, v…"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 3
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleInform # 4
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "− {kind: INFORM, txn: {zxid: 1000003, changes: {/shared: {data: none, v…"
  - action: LogTransaction # 5
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: CrashServer # 6
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 1 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.2.state: observing → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 1, zxid: 0, epoch: 1} → none"
      peers.2.leader: 1 → none
      peers.2.connection: open → "none"
      peers.2.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 1 → 0
  - action: RestartServerWithoutSnapshots # 7
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.snapshot.nodes./.pzxid: 1000002 → 0
      servers.2.snapshot.nodes./.creates: 2 → 0
      servers.2.snapshot.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.snapshot.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.snapshotZxid: 1000002 → 0
      servers.2.lastProcessed: 0 → 1000003
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.olderLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverSnapshotLosses: 1 → 0
  - action: FindLeader # 8
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: upToDate → promised
      peers.1.learners.2.acceptedEpoch: 0 → 1
      peers.1.learners.2.lastZxid: 0 → 1000003
      peers.1.learners.2.hasAcknowledged: true → false
      peers.2.state: looking → observing
      peers.2.phase: election → synchronisation
      peers.2.leader: none → 1
      peers.2.connection: '"none" → open'
  - action: SynchroniseLearner # 9
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: promised → synchronising
      quorumChannels.zk1>zk2: "+ {kind: DIFF, zxid: 1000003}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 10
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk1>zk2: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleNewLeader # 11
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[{kind: NEWLEADER, epoch: 1}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: HandleAck # 12
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: synchronising → upToDate
      peers.1.learners.2.hasAcknowledged: false → true
      quorumChannels.zk1>zk2: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk2>zk1: "[{kind: ACK, zxid: 1000000}] → []"
  - action: HandleUpToDate # 13
    choice: { server: 2 }
    changes:
      servers.2.role: looking → following
      servers.2.leader: none → 1
      peers.2.phase: synchronisation → broadcast
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk2: "[{kind: UPTODATE}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 1000000}]"
