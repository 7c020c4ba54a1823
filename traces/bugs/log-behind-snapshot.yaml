# log-behind-snapshot: A leader sends a DIFF from a log that lacks what it once got in a snapshot, so a follower permanently lacks an acknowledged write.
# 1. Two followers log a write, which commits it before the leader has logged it. One of them connects again, and gets that write in a snapshot only, as after SNAP.
# 2. That follower logs a second write. The leader crashes, and the follower is elected.
# 3. The old leader is behind the committed log, so it gets a DIFF from the log on disk. That log lacks the first write, and now the old leader does too.
# Fixed: A change was proposed and not merged. In the model, a learner deletes its old log once it has written its leader's history to a snapshot.
#
# Violated: log-behind-snapshot: A leader sends a DIFF from a log that lacks what it once got in a snapshot, so a follower permanently lacks an acknowledged write.
# The trace has 27 steps.
# See it happen: quorate replay traces/bugs/log-behind-snapshot.yaml

format: quorate-trace/2
property: followers-have-their-leaders-history
says: "log-behind-snapshot: A leader sends a DIFF from a log that lacks what it once got in a snapshot, so a follower permanently lacks an acknowledged write."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, commitLogCount: 1 }
  budgets: { timeouts: 1, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 1085205, depth: 28, shortest: true }
where: { what: a transaction is missing, server: 3, zxid: 1000003 }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 2 → 1
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 3
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleProposal # 4
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 5
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 6
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding.0.acks: "[] → [1]"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
  - action: HandleAck # 7
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: LearnerTimesOut # 8
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog.0.zxid: 1000002 → 1000003
      peers.1.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
      quorumChannels.zk3>zk1: "[{kind: COMMIT, zxid: 1000003}] → []"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 9
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000003
      peers.3.learners.1.hasAcknowledged: true → false
  - action: SynchroniseLearner # 10
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: TRUNC, zxid: 1000002}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  …"
  - action: HandleSynchronisation # 11
    choice: { server: 1 }
    changes:
      servers.1.log: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 1 → 0
      servers.1.tree.nodes./shared.mzxid: 1000003 → 1000001
      servers.1.lastProcessed: 1000003 → 1000002
      peers.1.synchronisation: "none → {mode: TRUNC, notLogged: [], committed: [], newLeader: none, toAcknow…"
      peers.1.committedLog: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: TRUNC, zxid: 1000002}"
  - action: HandleProposal # 12
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 13
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 14
    choice: { server: 1 }
    changes:
      servers.1.snapshot.nodes./shared.version: 0 → 1
      servers.1.snapshot.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.snapshotZxid: 1000002 → 1000003
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 15
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 16
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: TRUNC, notLogged: [], committed: [], newLeader: [], toAcknowle… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
  - action: ProposeWrite # 17
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000003 → 1000004
      peers.3.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 1000004: 1000003}"
  - action: HandleProposal # 18
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: CrashServer # 19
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
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 1, lastZxid: 1000003, hasPromised: t… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.outstanding: "− {txn: {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.lastProposed: 1000004 → 0
      peers.3.lastCommitted: 1000003 → 0
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…  − {zxid: 1000004, changes: {/shared: {data: none, version: 2, czx…"
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "− {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk2: "− {kind: COMMIT, zxid: 1000003}  − {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
      budgets.serverCrashes: 1 → 0
  - action: LearnerLeaves # 20
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      servers.1.tree.nodes./shared.version: 1 → 2
      servers.1.tree.nodes./shared.mzxid: 1000003 → 1000004
      servers.1.lastProcessed: 1000003 → 1000004
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
      peers.1.logQueue: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.pending: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.1.committedLog.0.zxid: 1000003 → 1000004
      peers.1.committedLog.0.changes./shared.version: 1 → 2
      peers.1.committedLog.0.changes./shared.mzxid: 1000003 → 1000004
  - action: RestartServer # 21
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 22
    choice: { leader: 1, voters: [ 1, 3 ] }
    changes:
      servers.{1,3}.acceptedEpoch: 1 → 2
      servers.1.currentEpoch: 1 → 2
      peers.1.state: looking → leading
      peers.{1,3}.phase: election → synchronisation
      peers.1.learners.3: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.1.proposedEpoch: none → 2
      peers.1.newerSnapshot: "none → {zxid: 1000004, tree: {nodes: {/: {data: none, version: 0, czxid: 0, …"
      peers.3.state: looking → following
      peers.3.leader: none → 1
      peers.3.connection: '"none" → open'
  - action: SynchroniseLearner # 23
    choice: { leader: 1, learner: 3 }
    changes:
      peers.1.learners.3.phase: promised → synchronising
      quorumChannels.zk1>zk3: "+ {kind: DIFF, zxid: 1000004}  + {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000004}  +…"
  - action: HandleSynchronisation # 24
    choice: { server: 3 }
    changes:
      peers.3.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk1>zk3: "− {kind: DIFF, zxid: 1000004}"
  - action: HandleProposal # 25
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.notLogged: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.synchronisation.lastReceived: absent → 1000004
      quorumChannels.zk1>zk3: "− {kind: PROPOSAL, txn: {zxid: 1000004, changes: {/shared: {data: none,…"
  - action: HandleCommit # 26
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.committed: "[] → [1000004]"
      quorumChannels.zk1>zk3: "− {kind: COMMIT, zxid: 1000004}"
  - action: HandleNewLeader # 27
    choice: { server: 3 }
    changes:
      servers.3.currentEpoch: 1 → 2
      servers.3.log: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      servers.3.tree.nodes./shared.version: 0 → 2
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000004
      servers.3.lastProcessed: 1000002 → 1000004
      peers.3.synchronisation.notLogged: "− {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      peers.3.synchronisation.committed: "[1000004] → []"
      peers.3.synchronisation.newLeader: none → []
      peers.3.committedLog: "+ {zxid: 1000004, changes: {/shared: {data: none, version: 2, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: NEWLEADER, epoch: 2}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: ACK, zxid: 2000000}]"
