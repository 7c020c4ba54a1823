# PR-2111: With the change for ZOOKEEPER-4785, a follower serves clients before it has applied the committed part of the history.
# 1. Only one server has a transaction, and it is elected leader again. It sends the transaction to a follower with its COMMIT, before NEWLEADER.
# 2. The follower writes the transaction to its log, and then writes the epoch. It acknowledges NEWLEADER, receives UPTODATE, and serves clients without having applied the transaction.
# Fixed: The follower also applies what is committed before it acknowledges NEWLEADER.
#
# Violated: PR-2111: With the change for ZOOKEEPER-4785, a follower serves clients before it has applied the committed part of the history.
# The trace has 13 steps.
# See it happen: quorate replay traces/bugs/PR-2111.yaml

format: quorate-trace/2
property: followers-serve-what-is-decided
says: "PR-2111: With the change for ZOOKEEPER-4785, a follower serves clients before it has applied the committed part of the history."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderLog: all, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten }
  budgets: { transactions: 1, writes: 0 }
found: { by: exhaustive, states: 2275, depth: 14, shortest: true }
where: { server: 1, zxid: 1000003 }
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
  - action: CrashServer # 3
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: leading → looking
      servers.3.tree.nodes./.pzxid: 1000002 → 0
      servers.3.tree.nodes./.creates: 2 → 0
      servers.3.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.lastProcessed: 1000002 → 0
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.round: 1 → 0
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000003 → 0
      peers.3.lastCommitted: 1000002 → 0
      peers.3.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.{zk3>zk1,zk3>zk2}: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.serverCrashes: 1 → 0
  - action: LearnerLeaves # 4
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
  - action: RestartServer # 5
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000003
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: ElectZooKeeperLeader # 6
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      servers.{1,3}.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
      peers.1.state: looking → following
      peers.{1,3}.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.state: looking → leading
      peers.3.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.3.proposedEpoch: none → 2
      peers.3.newerSnapshot: "none → {zxid: 1000003, tree: {nodes: {/: {data: none, version: 0, czxid: 0, …"
  - action: SynchroniseLearner # 7
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 8
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleProposal # 9
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 10
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.committed: "[] → [1000003]"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 11
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.newLeader: none → []
      peers.1.synchronisation.toAcknowledge: "[] → [1000003]"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 12
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000003 → 2000000
      peers.3.phase: synchronisation → broadcast
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 2000000
      peers.3.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.zkCommitted: "[] → [1000003]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [3]}"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 2000000: 1000003}"
  - action: HandleUpToDate # 13
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [1000003], newLeader: [], toAc… → none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "+ {kind: ACK, zxid: 2000000}  + {kind: ACK, zxid: 1000003}"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
