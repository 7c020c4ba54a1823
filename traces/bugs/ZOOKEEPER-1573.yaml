# ZOOKEEPER-1573: A server cannot start from a snapshot taken while a node and its parent were deleted, because it cannot replay the create of that node.
# 1. A node is created. The server starts a snapshot, which counts as the state after this create.
# 2. Another node is created below the first one. Both are deleted before the snapshot has reached them.
# 3. The server crashes. Its log contains a create below a node that does not exist, so the server refuses to start.
# Fixed: If a transaction fails when it is replayed, the server only records this and continues.
#
# Violated: ZOOKEEPER-1573: A server cannot start from a snapshot taken while a node and its parent were deleted, because it cannot replay the create of that node.
# The trace has 16 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1573.yaml

format: quorate-trace/2
property: servers-start-from-their-disks
says: "ZOOKEEPER-1573: A server cannot start from a snapshot taken while a node and its parent were deleted, because it cannot replay the create of that node."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, replay: parentRequired }
  budgets: { nodeChanges: 4, snapshots: 1, writes: 0 }
found: { by: exhaustive, states: 58328, depth: 17, shortest: true }
where: { server: 1, what: /nodes/n0000000000/below is created below a node that is not there }
steps:
  - action: ProposeNodeChange # 1
    choice: { leader: 1, change: create }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 4 → 3
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: ProposeNodeChange # 2
    choice: { leader: 1, change: createBelow }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, vers…"
      peers.1.lastProposed: 1000003 → 1000004
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
      budgets.nodeChanges: 3 → 2
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: ProposeNodeChange # 3
    choice: { leader: 1, change: delete }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, vers…"
      peers.1.lastProposed: 1000004 → 1000005
      peers.1.logQueue: "+ {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
      budgets.nodeChanges: 2 → 1
      history.quorum.before.1000005: absent → 1000004
  - action: ProposeNodeChange # 4
    choice: { leader: 1, change: delete }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000005 → 1000006
      peers.1.logQueue: "+ {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 1 → 0
      history.quorum.before.1000006: absent → 1000005
  - action: LogTransaction # 5
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.outstanding: "− {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastCommitted: 1000002 → 1000003
      peers.1.logQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      history.zkCommitted: "[] → [1000003]"
  - action: LogTransaction # 6
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.outstanding: "− {txn: {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, vers…"
      peers.1.lastCommitted: 1000003 → 1000004
      peers.1.logQueue: "− {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.commitQueue: "+ {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: LogTransaction # 7
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.outstanding: "− {txn: {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, vers…"
      peers.1.lastCommitted: 1000004 → 1000005
      peers.1.logQueue: "− {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.commitQueue: "+ {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
      history.zkCommitted: "[1000003, 1000004] → [1000003, 1000004, 1000005]"
  - action: LogTransaction # 8
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.outstanding: "− {txn: {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastCommitted: 1000005 → 1000006
      peers.1.logQueue: "− {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.commitQueue: "+ {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      history.zkCommitted: "[1000003, 1000004, 1000005] → [1000003, 1000004, 1000005, 1000006]"
  - action: ApplyCommitted # 9
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes.pzxid: 1000002 → 1000003
      servers.1.tree.nodes./nodes.creates: 0 → 1
      servers.1.tree.nodes./nodes/n0000000000: "absent → {data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000…"
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: BeginSnapshot # 10
    choice: { server: 1, pause: atTheBeginning }
    changes:
      peers.1.serialisation: "none → {zxid: 1000003, nodes: {}, listed: [/]}"
      budgets.snapshots: 1 → 0
  - action: ApplyCommitted # 11
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes/n0000000000.pzxid: 1000003 → 1000004
      servers.1.tree.nodes./nodes/n0000000000.creates: 0 → 1
      servers.1.tree.nodes./nodes/n0000000000/below: "absent → {data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000…"
      servers.1.lastProcessed: 1000003 → 1000004
      peers.1.commitQueue: "− {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.committedLog: "+ {zxid: 1000004, changes: {/nodes/n0000000000: {data: none, version: 0…"
  - action: ApplyCommitted # 12
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes/n0000000000.pzxid: 1000004 → 1000005
      servers.1.tree.nodes./nodes/n0000000000/below: "{data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000004 → 1000005
      peers.1.commitQueue: "− {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
      peers.1.committedLog: "+ {zxid: 1000005, changes: {/nodes/n0000000000: {data: none, version: 0…"
  - action: ApplyCommitted # 13
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes.pzxid: 1000003 → 1000006
      servers.1.tree.nodes./nodes/n0000000000: "{data: none, version: 0, czxid: 1000003, mzxid: 1000003, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000005 → 1000006
      peers.1.commitQueue: "− {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.committedLog: "+ {zxid: 1000006, changes: {/nodes: {data: none, version: 0, czxid: 100…"
  - action: FinishSnapshot # 14
    choice: { server: 1 }
    changes:
      servers.1.snapshot.nodes./nodes.pzxid: 1000002 → 1000006
      servers.1.snapshot.nodes./nodes.creates: 0 → 1
      servers.1.snapshotZxid: 1000002 → 1000003
      servers.1.log: "− {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.olderLog: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.serialisation: "{zxid: 1000003, nodes: {}, listed: [/]} → none"
  - action: CrashServer # 15
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: leading → looking
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000006 → 0
      peers.1.state: leading → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 0
      peers.1.election.vote: "{leader: 1, zxid: 0, epoch: 1} → none"
      peers.1.proposedEpoch: 1 → none
      peers.1.lastProposed: 1000006 → 0
      peers.1.lastCommitted: 1000006 → 0
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 1000003, changes: {/nodes: {data: no…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 16
    choice: { server: 1 }
    changes:
      history.quorum.refusals: "+ {server: 1, what: /nodes/n0000000000/below is created below a node th…"
