# ZOOKEEPER-1624: A leader that rolls back a multi forgets pending changes to the parent node, and reuses the name of a sequential node.
# 1. A multi creates a sequential node and a node with a fixed name. It is proposed, but not committed yet.
# 2. The same multi arrives again. Its second create fails, so the leader rolls back the multi. It also forgets the pending state of the parent node.
# 3. Another request creates a sequential node. The leader uses the applied state of the parent, which does not include the first multi. So it uses the same number again, and responds that the sequential node already exists.
# Fixed: The leader also keeps the pending records of parent nodes, and restores them when it rolls back a multi.
#
# Violated: ZOOKEEPER-1624: A leader that rolls back a multi forgets pending changes to the parent node, and reuses the name of a sequential node.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1624.yaml

format: quorate-trace/2
property: sequential-names-are-new
says: "ZOOKEEPER-1624: A leader that rolls back a multi forgets pending changes to the parent node, and reuses the name of a sequential node."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, multiRollback: forgetsParents }
  budgets: { serverCrashes: 0, nodeChanges: 3, writes: 0 }
found: { by: exhaustive, states: 48, depth: 4, shortest: true }
where: { path: /nodes/n0000000000 }
steps:
  - action: ProposeNodeChange # 1
    choice: { leader: 1, change: multi }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 3 → 2
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: ProposeNodeChange # 2
    choice: { leader: 1, change: multi }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000004, changes: {}, session: none}, acks: []}"
      peers.1.lastProposed: 1000003 → 1000004
      peers.1.logQueue: "+ {zxid: 1000004, changes: {}, session: none}"
      peers.1.forgotten: "[] → [/nodes]"
      budgets.nodeChanges: 2 → 1
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: ProposeNodeChange # 3
    choice: { leader: 1, change: create }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000005, changes: {}, session: none}, acks: []}"
      peers.1.lastProposed: 1000004 → 1000005
      peers.1.logQueue: "+ {zxid: 1000005, changes: {}, session: none}"
      budgets.nodeChanges: 1 → 0
      history.quorum.before.1000005: absent → 1000004
      history.quorum.collisions: "[] → [/nodes/n0000000000]"
