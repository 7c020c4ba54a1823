# Violated: Creating a sequential node never fails because the generated name already exists. Wrong here: a leader that rolls back a multi forgets pending changes of the parent nodes
# The trace has 3 steps.
# See it happen: quorate replay traces/zookeeper/sequential-names-are-new.yaml

format: quorate-trace/2
property: sequential-names-are-new
says: "Creating a sequential node never fails because the generated name already exists. Wrong here: a leader that rolls back a multi forgets pending changes of the parent nodes"
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, lateAnswers: dropped, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, truncation: toCommitted, earlierAcknowledgements: forgotten, bootEpoch: fromLog,
    snapshotAfterTruncation: passedOver, multiRollback: forgetsParents }
  budgets: { serverCrashes: 0, nodeChanges: 3, writes: 0 }
found: { by: random, seed: 1, path: "4:0:0", runs: 477, steps: 3158, shrunkFrom: 3, shortest: true }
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
      peers.1.forgotten: "[] → [/nodes]"
      budgets.nodeChanges: 2 → 1
  - action: ProposeNodeChange # 3
    choice: { leader: 1, change: create }
    changes:
      budgets.nodeChanges: 1 → 0
      history.quorum.collisions: "[] → [/nodes/n0000000000]"
