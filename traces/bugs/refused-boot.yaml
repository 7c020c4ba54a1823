# refused-boot: A follower that crashes after logging transactions of a new epoch, but before writing the epoch, refuses to start, even with the fix for ZOOKEEPER-1653.
# 1. A leader uses up the transaction counter of its epoch and steps down. It is elected again, and commits a write in its new epoch with one of its followers.
# 2. The other follower joins and receives the transactions that it lacks. It writes them to its log, and crashes just before it writes the new epoch.
# 3. The last zxid on its disk belongs to a later epoch than the current epoch on its disk, so the server refuses to start.
# Fixed: No fix is known. If a server's last transaction belongs to a later epoch than its current epoch, the server could adopt that later epoch. It has everything from before it.
#
# Violated: refused-boot: A follower that crashes after logging transactions of a new epoch, but before writing the epoch, refuses to start, even with the fix for ZOOKEEPER-1653.
# The trace has 23 steps.
# See it happen: quorate replay traces/bugs/refused-boot.yaml

format: quorate-trace/2
property: servers-start-from-their-disks
says: "refused-boot: A follower that crashes after logging transactions of a new epoch, but before writing the epoch, refuses to start, even with the fix for ZOOKEEPER-1653."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, zxidsPerEpoch: 2, election: oracleWithEpoch, snapshotTransfer: atOnce, zxidGaps: refused,
    bootEpoch: fromSnapshot }
  budgets: { transactions: 1, writes: 0 }
found: { by: exhaustive, states: 30830, depth: 24, shortest: true }
where: { server: 2, what: its last transaction is of a later epoch than it is }
steps:
  - action: LeaderStepsDown # 1
    choice: { leader: 3 }
    changes:
      servers.3.role: leading → looking
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000002 → 0
  - action: LearnerLeaves # 2
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: lost → "none"
  - action: LearnerLeaves # 3
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: lost → "none"
  - action: ElectZooKeeperLeader # 4
    choice: { leader: 3, voters: [ 1, 2, 3 ] }
    changes:
      servers.{1,2,3}.acceptedEpoch: 1 → 2
      servers.3.currentEpoch: 1 → 2
      peers.{1,2}.state: looking → following
      peers.{1,2,3}.phase: election → synchronisation
      peers.{1,2}.leader: none → 3
      peers.{1,2}.connection: '"none" → open'
      peers.3.state: looking → leading
      peers.3.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.3.learners.2: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.3.proposedEpoch: none → 2
  - action: SynchroniseLearner # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 6
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 7
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → [acknowledge]
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: PrepareForNewLeader # 8
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: "[acknowledge] → []"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
  - action: HandleAck # 9
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000002 → 2000000
      peers.3.phase: synchronisation → broadcast
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 2000000
      peers.3.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [3]}"
      history.quorum.before: "{} → {2000000: 1000002}"
  - action: HandleUpToDate # 10
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
  - action: ProposeWrite # 11
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 2000001, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 2000000 → 2000001
      peers.3.logQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "+ {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{2000000: 1000002} → {2000000: 1000002, 2000001: 2000000}"
  - action: LogTransaction # 12
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 13
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
  - action: LogTransaction # 14
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "+ {kind: ACK, zxid: 2000001}"
  - action: HandleAck # 15
    choice: { leader: 3, learner: 1 }
    changes:
      quorumChannels.zk1>zk3: "− {kind: ACK, zxid: 2000000}"
  - action: HandleAck # 16
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 2000001, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 2000000 → 2000001
      peers.3.commitQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 2000001}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: COMMIT, zxid: 2000001}]"
      history.zkCommitted: "[] → [2000001]"
  - action: SynchroniseLearner # 17
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2.phase: promised → synchronising
      quorumChannels.zk3>zk2: "+ {kind: DIFF, zxid: 1000002}  + {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 2000001}  +…"
  - action: HandleSynchronisation # 18
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk2: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleProposal # 19
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.notLogged: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.lastReceived: absent → 2000001
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
  - action: HandleCommit # 20
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.committed: "[] → [2000001]"
      quorumChannels.zk3>zk2: "− {kind: COMMIT, zxid: 2000001}"
  - action: HandleNewLeader # 21
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 2000001
      servers.2.lastProcessed: 1000002 → 2000001
      peers.2.synchronisation.notLogged: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.committed: "[2000001] → []"
      peers.2.synchronisation.newLeader: none → [epoch, acknowledge]
      peers.2.committedLog: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: CrashServer # 22
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 1, czxid: 1000001, mzxid: 2000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 2000001 → 0
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.election.round: 1 → 0
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [epoch, acknowl… → none"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 2000001, changes: {/shared: {data: n…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 23
    choice: { server: 2 }
    changes:
      history.quorum.refusals: "+ {server: 2, what: its last transaction is of a later epoch than it is}"
