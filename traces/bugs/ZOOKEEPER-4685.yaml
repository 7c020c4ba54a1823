# ZOOKEEPER-4685: A follower's log thread acknowledges a transaction before the follower has acknowledged NEWLEADER, so the leader closes the connection.
# 1. A follower returns while a proposal is in flight, and receives it before NEWLEADER.
# 2. It hands the proposal to its log thread, which writes and acknowledges it. Only then does the follower acknowledge NEWLEADER.
# 3. The leader expects the first acknowledgement to be the one for NEWLEADER. It finds a different zxid, and closes the connection.
# Fixed: The follower hands nothing to its log thread before it has acknowledged NEWLEADER. If something must be on disk before that, the follower writes it itself.
#
# Violated: ZOOKEEPER-4685: A follower's log thread acknowledges a transaction before the follower has acknowledged NEWLEADER, so the leader closes the connection.
# The trace has 11 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4685.yaml

format: quorate-trace/2
property: messages-are-legal
says: "ZOOKEEPER-4685: A follower's log thread acknowledges a transaction before the follower has acknowledged NEWLEADER, so the leader closes the connection."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderLog: queued, newLeaderEpoch: beforeLog,
    snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten }
  budgets: { transactions: 1, writes: 0 }
found: { by: exhaustive, states: 1514, depth: 12, shortest: true }
where: { server: 3, what: an acknowledgement before that of NEWLEADER }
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
  - action: CrashServer # 2
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 0
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 3
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: FindLeader # 4
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000002
      peers.3.learners.1.hasAcknowledged: true → false
  - action: SynchroniseLearner # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 6
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleProposal # 7
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleNewLeader # 8
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: none → [log, acknowledge]
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: PrepareForNewLeader # 9
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.newLeader: "[log, acknowledge] → [acknowledge]"
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: LogTransaction # 10
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 11
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.illegal: "+ {server: 3, what: an acknowledgement before that of NEWLEADER}"
