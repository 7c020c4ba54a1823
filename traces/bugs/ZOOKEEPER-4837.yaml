# ZOOKEEPER-4837: A server that has truncated its log loads a snapshot that is newer than the truncation point, and so keeps the truncated transaction.
# 1. A leader logs a write that no follower receives, and both followers leave it. It is elected again, writes a snapshot that contains this write, and loses its followers once more.
# 2. The other servers elect one of themselves, and the new leader makes the old one truncate the write. The old leader truncates its log and reads its disk again. But the newest snapshot there contains the write.
# 3. It serves a tree with the write, at a zxid at which the other servers do not have it.
# Fixed: Not fixed yet. The proposed change ignores snapshots that are newer than the truncation point. In the model, a learner that has no usable older snapshot also gets SNAP instead of TRUNC.
#
# Violated: ZOOKEEPER-4837: A server that has truncated its log loads a snapshot that is newer than the truncation point, and so keeps the truncated transaction.
# The trace has 19 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4837.yaml

format: quorate-trace/2
property: servers-agree
says: "ZOOKEEPER-4837: A server that has truncated its log loads a snapshot that is newer than the truncation point, and so keeps the truncated transaction."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, electors: anyQuorum, election: oracleWithEpoch, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { serverCrashes: 0, timeouts: 3, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 36233, depth: 20, shortest: true }
where: { what: "one zxid, two trees", zxid: 1000002, servers: [ 1, 3 ] }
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
  - action: LearnerTimesOut # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.timeouts: 3 → 2
  - action: LearnerTimesOut # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.timeouts: 2 → 1
  - action: LeaderStepsDown # 4
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000003 → 0
      peers.3.lastCommitted: 1000002 → 0
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: ElectZooKeeperLeader # 5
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
  - action: LearnerTimesOut # 6
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      budgets.timeouts: 1 → 0
  - action: ElectZooKeeperLeader # 7
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.1.acceptedEpoch: 2 → 3
      servers.2.acceptedEpoch: 1 → 3
      servers.2.currentEpoch: 1 → 3
      peers.1.state: looking → following
      peers.{1,2}.phase: election → synchronisation
      peers.1.leader: none → 2
      peers.1.connection: '"none" → open'
      peers.2.state: looking → leading
      peers.2.learners.1: "absent → {phase: promised, acceptedEpoch: 2, lastZxid: 1000002, hasPromised: t…"
      peers.2.proposedEpoch: none → 3
  - action: SynchroniseLearner # 8
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 3}"
  - action: HandleSynchronisation # 9
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 10
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 3
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 3000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 3}] → []"
  - action: LeaderStepsDown # 11
    choice: { leader: 3 }
    changes:
      peers.3.state: leading → looking
      peers.3.phase: synchronisation → election
      peers.3.learners.1: "{phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t… → absent"
      peers.3.proposedEpoch: 2 → none
  - action: FindLeader # 12
    choice: { leader: 2, learner: 3 }
    changes:
      servers.3.acceptedEpoch: 2 → 3
      peers.2.learners.3: "absent → {phase: promised, acceptedEpoch: 2, lastZxid: 1000003, hasPromised: t…"
      peers.3.state: looking → following
      peers.3.phase: election → synchronisation
      peers.3.leader: none → 2
      peers.3.connection: '"none" → open'
  - action: SynchroniseLearner # 13
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: promised → synchronising
      quorumChannels.zk2>zk3: "+ {kind: TRUNC, zxid: 1000002}  + {kind: NEWLEADER, epoch: 3}"
  - action: HandleSynchronisation # 14
    choice: { server: 3 }
    changes:
      servers.3.log: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.3.lastProcessed: 1000003 → 1000002
      peers.3.synchronisation: "none → {mode: TRUNC, notLogged: [], committed: [], newLeader: none, toAcknow…"
      peers.3.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 1000003, changes: {/shared: {data: n…"
      quorumChannels.zk2>zk3: "− {kind: TRUNC, zxid: 1000002}"
  - action: HandleNewLeader # 15
    choice: { server: 3 }
    changes:
      servers.3.currentEpoch: 2 → 3
      servers.3.snapshot.nodes./shared.version: 0 → 1
      servers.3.snapshot.nodes./shared.mzxid: 1000001 → 1000003
      peers.3.synchronisation.newLeader: none → []
      quorumChannels.zk2>zk3: "[{kind: NEWLEADER, epoch: 3}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: ACK, zxid: 3000000}]"
  - action: HandleAck # 16
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 3000000
      peers.2.phase: synchronisation → broadcast
      peers.2.learners.1.phase: synchronising → upToDate
      peers.2.learners.1.hasAcknowledged: false → true
      peers.2.lastProposed: 0 → 3000000
      peers.2.lastCommitted: 0 → 3000000
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 3000000}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 3: [2]}"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 3000000: 1000002}"
  - action: HandleUpToDate # 17
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 2
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 3000000}]"
      quorumChannels.zk2>zk1: "[{kind: UPTODATE}] → []"
  - action: HandleAck # 18
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: synchronising → upToDate
      peers.2.learners.3.hasAcknowledged: false → true
      quorumChannels.zk2>zk3: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk3>zk2: "[{kind: ACK, zxid: 3000000}] → []"
  - action: HandleUpToDate # 19
    choice: { server: 3 }
    changes:
      servers.3.role: looking → following
      servers.3.leader: none → 2
      peers.3.phase: synchronisation → broadcast
      peers.3.synchronisation: "{mode: TRUNC, notLogged: [], committed: [], newLeader: [], toAcknowle… → none"
      quorumChannels.zk2>zk3: "[{kind: UPTODATE}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: ACK, zxid: 3000000}]"
