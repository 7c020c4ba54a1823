# ZOOKEEPER-1046: A server that starts from a snapshot taken during a delete miscounts the changes of the parent node, and can reuse a sequential node's name.
# 1. A sequential node is created. An observer starts a snapshot and has already written the parent. Then the node is deleted, so the snapshot does not contain it.
# 2. The observer crashes, starts from the snapshot and replays the delete. There is nothing to delete any more, so this change is not counted.
# 3. The observer serves a parent whose counter is lower by one than the leader's. A leader with such a counter would use a name again that it has already used.
# Fixed: A transaction that creates a node contains the counter of its parent, which counts only creates. Replaying the transaction sets the counter.
#
# Violated: ZOOKEEPER-1046: A server that starts from a snapshot taken during a delete miscounts the changes of the parent node, and can reuse a sequential node's name.
# The trace has 22 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1046.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-1046: A server that starts from a snapshot taken during a delete miscounts the changes of the parent node, and can reuse a sequential node's name."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, observers: 1, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, replay: counted }
  budgets: { nodeChanges: 2, snapshots: 1, writes: 0 }
found: { by: exhaustive, states: 78388, depth: 23, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000004, servers: [ 1, 2 ] }
steps:
  - action: ProposeNodeChange # 1
    choice: { leader: 1, change: create }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 2 → 1
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: ProposeNodeChange # 2
    choice: { leader: 1, change: delete }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000003 → 1000004
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: LogTransaction # 3
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.outstanding: "− {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastCommitted: 1000002 → 1000003
      peers.1.logQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      quorumChannels.zk1>zk2: "+ {kind: INFORM, txn: {zxid: 1000003, changes: {/nodes: {data: none, ve…"
      history.zkCommitted: "[] → [1000003]"
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.outstanding: "− {txn: {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastCommitted: 1000003 → 1000004
      peers.1.logQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.commitQueue: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      quorumChannels.zk1>zk2: "+ {kind: INFORM, txn: {zxid: 1000004, changes: {/nodes: {data: none, ve…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ApplyCommitted # 5
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes.pzxid: 1000002 → 1000003
      servers.1.tree.nodes./nodes.creates: 0 → 1
      servers.1.tree.nodes./nodes/n0000000000: "absent → {data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000…"
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: ApplyCommitted # 6
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes.pzxid: 1000003 → 1000004
      servers.1.tree.nodes./nodes.creates: 1 → 2
      servers.1.tree.nodes./nodes/n0000000000: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000003 → 1000004
      peers.1.commitQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.committedLog: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: HandleInform # 7
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.commitQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      quorumChannels.zk1>zk2: "− {kind: INFORM, txn: {zxid: 1000003, changes: {/nodes: {data: none, ve…"
  - action: LogTransaction # 8
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: ApplyCommitted # 9
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./nodes.pzxid: 1000002 → 1000003
      servers.2.tree.nodes./nodes.creates: 0 → 1
      servers.2.tree.nodes./nodes/n0000000000: "absent → {data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000…"
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.commitQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: HandleInform # 10
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.commitQueue: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      quorumChannels.zk1>zk2: "− {kind: INFORM, txn: {zxid: 1000004, changes: {/nodes: {data: none, ve…"
  - action: LogTransaction # 11
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.logQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: BeginSnapshot # 12
    choice: { server: 2, pause: afterTheParents }
    changes:
      peers.2.serialisation: "none → {zxid: 1000003, nodes: {/: {data: none, version: 0, czxid: 0, mzxid: …"
      budgets.snapshots: 1 → 0
  - action: ApplyCommitted # 13
    choice: { server: 2 }
    changes:
      servers.2.tree.nodes./nodes.pzxid: 1000003 → 1000004
      servers.2.tree.nodes./nodes.creates: 1 → 2
      servers.2.tree.nodes./nodes/n0000000000: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000003 → 1000004
      peers.2.commitQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.committedLog: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: FinishSnapshot # 14
    choice: { server: 2 }
    changes:
      servers.2.snapshot.nodes./nodes.pzxid: 1000002 → 1000003
      servers.2.snapshot.nodes./nodes.creates: 0 → 1
      servers.2.snapshotZxid: 1000002 → 1000003
      servers.2.log: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.olderLog: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.2.serialisation: "{zxid: 1000003, nodes: {/: {data: none, version: 0, czxid: 0, mzxid: … → none"
  - action: CrashServer # 15
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 1 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000004 → 0
      peers.2.state: observing → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 1, zxid: 0, epoch: 1} → none"
      peers.2.leader: 1 → none
      peers.2.connection: open → "none"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 1000003, changes: {/nodes: {data: no…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 16
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000004
      peers.2.committedLog: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: FindLeader # 17
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: upToDate → promised
      peers.1.learners.2.acceptedEpoch: 0 → 1
      peers.1.learners.2.lastZxid: 0 → 1000004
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
