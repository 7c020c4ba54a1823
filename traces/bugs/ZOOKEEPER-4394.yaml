# ZOOKEEPER-4394: A follower that acknowledges NEWLEADER forgets the earlier proposals, so it fails when one of them is committed, and possibly every time that it returns.
# 1. The leader and one follower log a proposal. Meanwhile, another server returns and receives the proposal, uncommitted, before NEWLEADER.
# 2. That server acknowledges NEWLEADER and clears its list of proposals.
# 3. The proposal is committed before UPTODATE arrives. The server searches for it in the empty list, and fails.
# Fixed: Before a follower acknowledges NEWLEADER, it logs and applies only what is committed. Other proposals stay in the list that it searches when a commit arrives.
#
# Violated: ZOOKEEPER-4394: A follower that acknowledges NEWLEADER forgets the earlier proposals, so it fails when one of them is committed, and possibly every time that it returns.
# The trace has 13 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4394.yaml

format: quorate-trace/2
property: messages-are-legal
says: "ZOOKEEPER-4394: A follower that acknowledges NEWLEADER forgets the earlier proposals, so it fails when one of them is committed, and possibly every time that it returns."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderLog: queued, newLeaderEpoch: beforeLog,
    newLeaderSteps: atOnce, snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted,
    earlierAcknowledgements: forgotten }
  budgets: { transactions: 1, writes: 0 }
found: { by: exhaustive, states: 2197, depth: 14, shortest: true }
where: { server: 2, what: a COMMIT without a proposal }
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
  - action: CrashServer # 5
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 6
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
  - action: FindLeader # 7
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
  - action: SynchroniseLearner # 8
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000002}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 9
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleProposal # 10
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleNewLeader # 11
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.newLeader: none → []
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: HandleCommit # 13
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk2: "[{kind: COMMIT, zxid: 1000003}] → []"
      history.quorum.illegal: "+ {server: 2, what: a COMMIT without a proposal}"
