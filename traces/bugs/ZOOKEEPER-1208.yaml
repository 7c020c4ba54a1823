# ZOOKEEPER-1208: If a create request is prepared after the end of its session, it makes an ephemeral node that is never removed.
# 1. A client closes its session. The leader prepares the transaction for this, with the ephemeral nodes that the session has now, and proposes it.
# 2. Before the transaction is applied, another request of the same session arrives. It creates an ephemeral node. The session still exists, so the leader proposes this too.
# 3. Both transactions are committed. First the session ends. Then the node is created, and belongs to a session that no longer exists.
# Fixed: When the leader prepares the end of a session, it marks the session as closing, and rejects all later requests of this session.
#
# Violated: ZOOKEEPER-1208: If a create request is prepared after the end of its session, it makes an ephemeral node that is never removed.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1208.yaml

format: quorate-trace/2
property: ephemerals-have-a-session
says: "ZOOKEEPER-1208: If a create request is prepared after the end of its session, it makes an ephemeral node that is never removed."
model: zookeeper
baseline: defaults-2026
config:
  servers: 1
  attachedTo: 1
  zookeeper: { grain: server, election: oracle, zxidGaps: refused, truncation: toCommitted,
    earlierAcknowledgements: forgotten, closingSessions: accepted }
  budgets: { serverCrashes: 0, writes: 0, closes: 1 }
found: { by: exhaustive, states: 8, depth: 7, shortest: true }
where: { server: 1, path: /nodes/client1, session: 1 }
steps:
  - action: ClientCloses # 1
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: close}]"
      zkChannels.client1>zk1: "+ {kind: Request, operations: [{op: closeSession}, {op: create, path: /…"
      budgets.closes: 1 → 0
  - action: ServeRequest # 2
    choice: { server: 1, client: client1 }
    changes:
      zkChannels.client1>zk1: "− {kind: Request, operations: [{op: closeSession}, {op: create, path: /…"
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {}, session: {id: 1, opened: none}, an…  + {txn: {zxid: 1000004, changes: {/nodes: {data: none, version: 0…"
      peers.1.lastProposed: 1000002 → 1000004
      peers.1.logQueue: "+ {zxid: 1000003, changes: {}, session: {id: 1, opened: none}}  + {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.requests.client1: "absent → [{kind: operations, operations: [{op: closeSession}, {op: create, pat…"
      peers.1.owners: "{} → {1: 1}"
      history.quorum.before: "{} → {1000003: 1000002, 1000004: 1000003}"
  - action: LogTransaction # 3
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {}, session: {id: 1, opened: none}}"
      peers.1.outstanding: "− {txn: {zxid: 1000003, changes: {}, session: {id: 1, opened: none}, an…"
      peers.1.lastCommitted: 1000002 → 1000003
      peers.1.logQueue: "− {zxid: 1000003, changes: {}, session: {id: 1, opened: none}}"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {}, session: {id: 1, opened: none}, answers:…"
      history.zkCommitted: "[] → [1000003]"
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.outstanding: "− {txn: {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastCommitted: 1000003 → 1000004
      peers.1.logQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.commitQueue: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      history.zkCommitted: "[1000003] → [1000003, 1000004]"
  - action: ApplyCommitted # 5
    choice: { server: 1 }
    changes:
      servers.1.tree.sessions: "{1: {client: client1}} → {}"
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.commitQueue: "− {zxid: 1000003, changes: {}, session: {id: 1, opened: none}, answers:…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {}, session: {id: 1, opened: none}}"
      peers.1.requests.client1.0.results: "[] → [{ok: true}]"
  - action: ApplyCommitted # 6
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./nodes.pzxid: 1000002 → 1000004
      servers.1.tree.nodes./nodes.creates: 0 → 1
      servers.1.tree.nodes./nodes/client1: "absent → {data: none, version: 0, czxid: 1000004, mzxid: 1000004, pzxid: 10000…"
      servers.1.lastProcessed: 1000003 → 1000004
      servers.1.connections.client1: "{session: 1, dataWatches: [], childWatches: []} → absent"
      zkChannels.zk1>client1: "+ {kind: Response, results: [{ok: true}, {ok: true, path: /nodes/client…"
      peers.1.commitQueue: "− {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.committedLog: "+ {zxid: 1000004, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      peers.1.requests.client1: "[{kind: operations, operations: [{op: closeSession}, {op: create, pat… → absent"
