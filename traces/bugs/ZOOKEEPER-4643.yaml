# ZOOKEEPER-4643: A follower stores its leader's epoch before the history of that epoch, so after an interruption it can win an election without this history.
# 1. A transaction is committed on two servers. Another election follows. A follower that lacks the transaction receives it by DIFF, and then NEWLEADER.
# 2. The follower writes the new epoch to disk, and crashes before it has written the transaction.
# 3. The follower has a later epoch than the old leader, which has the transaction. So the follower wins the next election, and an acknowledged write is lost.
# Fixed: The follower stores the epoch after the history.
#
# Violated: ZOOKEEPER-4643: A follower stores its leader's epoch before the history of that epoch, so after an interruption it can win an election without this history.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4643.yaml

format: quorate-trace/2
property: acknowledged-writes-survive
says: "ZOOKEEPER-4643: A follower stores its leader's epoch before the history of that epoch, so after an interruption it can win an election without this history."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, electors: anyQuorum, election: oracleWithEpoch, newLeaderEpoch: beforeLog,
    snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten,
    bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { timeouts: 2, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 107287, depth: 18, shortest: true }
where: { what: a leader is without it, leader: 1, zxid: 1000003 }
steps:
  - action: LearnerTimesOut # 1
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      budgets.timeouts: 2 → 1
  - action: ProposeWrite # 2
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 3
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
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
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: LearnerTimesOut # 7
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "[{kind: COMMIT, zxid: 1000003}] → []"
      budgets.timeouts: 1 → 0
  - action: ElectZooKeeperLeader # 8
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.2.currentEpoch: 1 → 2
      peers.1.state: looking → following
      peers.{1,2}.phase: election → synchronisation
      peers.1.leader: none → 2
      peers.1.connection: '"none" → open'
      peers.2.state: looking → leading
      peers.2.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.2.proposedEpoch: none → 2
  - action: SynchroniseLearner # 9
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 10
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleProposal # 11
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk2>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 12
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.committed: "[] → [1000003]"
      quorumChannels.zk2>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 13
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → [log, acknowledge]
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: LeaderStepsDown # 14
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000003 → 0
      peers.3.lastCommitted: 1000003 → 0
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: CrashServer # 15
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.election.round: 1 → 0
      peers.1.leader: 2 → none
      peers.1.connection: open → "none"
      peers.1.synchronisation: "{mode: DIFF, notLogged: [{zxid: 1000003, changes: {/shared: {data: no… → none"
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 16
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 17
    choice: { leader: 1, voters: [ 1, 3 ] }
    changes:
      servers.1.acceptedEpoch: 2 → 3
      servers.1.currentEpoch: 2 → 3
      servers.3.acceptedEpoch: 1 → 3
      peers.1.state: looking → leading
      peers.{1,3}.phase: election → synchronisation
      peers.1.learners.3: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000003, hasPromised: t…"
      peers.1.proposedEpoch: none → 3
      peers.3.state: looking → following
      peers.3.leader: none → 1
      peers.3.connection: '"none" → open'
