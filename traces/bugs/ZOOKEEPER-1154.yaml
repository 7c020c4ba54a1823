# ZOOKEEPER-1154: A follower keeps a transaction that its leader does not have, because the leader sends it only transactions with larger zxids.
# 1. A leader has logged a proposal that no other server has. Then its followers leave it.
# 2. The other servers elect a leader and commit a transaction of their own. The new leader remembers its recent transactions, and the zxid of the lost proposal is between theirs.
# 3. The former leader returns and receives the transactions after its own zxid. Its lost proposal stays in its log and in its tree.
# Fixed: Such a follower must first truncate its log to the last transaction that both servers have.
#
# Violated: ZOOKEEPER-1154: A follower keeps a transaction that its leader does not have, because the leader sends it only transactions with larger zxids.
# The trace has 22 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1154.yaml

format: quorate-trace/2
property: followers-have-their-leaders-history
says: "ZOOKEEPER-1154: A follower keeps a transaction that its leader does not have, because the leader sends it only transactions with larger zxids."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    zxidGaps: refused, divergence: kept, truncation: toCommitted, earlierAcknowledgements: forgotten }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 2, writes: 0 }
found: { by: exhaustive, states: 148326, depth: 23, shortest: true }
where: { server: 3, zxid: 1000003 }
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
      budgets.timeouts: 2 → 1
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
      budgets.timeouts: 1 → 0
  - action: ElectZooKeeperLeader # 4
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
  - action: SynchroniseLearner # 5
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 6
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 7
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 8
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 2000000
      peers.2.phase: synchronisation → broadcast
      peers.2.learners.1.phase: synchronising → upToDate
      peers.2.learners.1.hasAcknowledged: false → true
      peers.2.lastProposed: 0 → 2000000
      peers.2.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 2000000}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [2]}"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 2000000: 1000002}"
  - action: HandleUpToDate # 9
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 2
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk2>zk1: "[{kind: UPTODATE}] → []"
  - action: ProposeWrite # 10
    choice: { leader: 2 }
    changes:
      peers.2.outstanding: "+ {txn: {zxid: 2000001, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastProposed: 2000000 → 2000001
      peers.2.logQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "+ {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before.2000001: absent → 2000000
  - action: LogTransaction # 11
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.outstanding.0.acks: "[] → [2]"
      peers.2.logQueue: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 12
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "− {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
  - action: LogTransaction # 13
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "+ {kind: ACK, zxid: 2000001}"
  - action: HandleAck # 14
    choice: { leader: 2, learner: 1 }
    changes:
      quorumChannels.zk1>zk2: "− {kind: ACK, zxid: 2000000}"
  - action: HandleAck # 15
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.outstanding: "− {txn: {zxid: 2000001, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastCommitted: 2000000 → 2000001
      peers.2.commitQueue: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 2000001}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: COMMIT, zxid: 2000001}]"
      history.zkCommitted: "[] → [2000001]"
  - action: LeaderStepsDown # 16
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
  - action: FindLeader # 17
    choice: { leader: 2, learner: 3 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.2.learners.3: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000003, hasPromised: t…"
      peers.3.state: looking → following
      peers.3.phase: election → synchronisation
      peers.3.leader: none → 2
      peers.3.connection: '"none" → open'
  - action: SynchroniseLearner # 18
    choice: { leader: 2, learner: 3 }
    changes:
      peers.2.learners.3.phase: promised → synchronising
      quorumChannels.zk2>zk3: "+ {kind: DIFF, zxid: 2000001}  + {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 2000001}  +…"
  - action: HandleSynchronisation # 19
    choice: { server: 3 }
    changes:
      peers.3.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk3: "− {kind: DIFF, zxid: 2000001}"
  - action: HandleProposal # 20
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.notLogged: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.synchronisation.lastReceived: absent → 2000001
      quorumChannels.zk2>zk3: "− {kind: PROPOSAL, txn: {zxid: 2000001, changes: {/shared: {data: none,…"
  - action: HandleCommit # 21
    choice: { server: 3 }
    changes:
      peers.3.synchronisation.committed: "[] → [2000001]"
      quorumChannels.zk2>zk3: "− {kind: COMMIT, zxid: 2000001}"
  - action: HandleNewLeader # 22
    choice: { server: 3 }
    changes:
      servers.3.currentEpoch: 1 → 2
      servers.3.log: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.3.tree.nodes./shared.mzxid: 1000003 → 2000001
      servers.3.lastProcessed: 1000003 → 2000001
      peers.3.synchronisation.notLogged: "− {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.synchronisation.committed: "[2000001] → []"
      peers.3.synchronisation.newLeader: none → []
      peers.3.committedLog: "+ {zxid: 2000001, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: NEWLEADER, epoch: 2}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
