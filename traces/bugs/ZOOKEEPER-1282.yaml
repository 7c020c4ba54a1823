# ZOOKEEPER-1282: A follower that leaves between acknowledging NEWLEADER and storing the new epoch can later elect a leader from an older epoch.
# 1. A leader has logged a proposal that no other server has. The other servers elect one of themselves in the next epoch, and a follower acknowledges its NEWLEADER. So this epoch is established, without the proposal.
# 2. The follower leaves before it receives UPTODATE. So it has not stored the new epoch.
# 3. In the next election, the former leader wins because of its longer log, since no server that takes part has a later epoch. The history that it establishes can differ from the one that was established before.
# Fixed: A follower stores the epoch when it receives NEWLEADER, before it acknowledges it.
#
# Violated: ZOOKEEPER-1282: A follower that leaves between acknowledging NEWLEADER and storing the new epoch can later elect a leader from an older epoch.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1282.yaml

format: quorate-trace/2
property: acknowledged-writes-survive
says: "ZOOKEEPER-1282: A follower that leaves between acknowledging NEWLEADER and storing the new epoch can later elect a leader from an older epoch."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, electors: anyQuorum, election: oracleWithEpoch, newLeaderEpoch: atUpToDate,
    newLeaderSteps: atOnce, snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted,
    earlierAcknowledgements: forgotten, bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 0, timeouts: 3, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 25713, depth: 18, shortest: true }
where: { what: a leader is without it, leader: 2, zxid: 1000003 }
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
  - action: LearnerTimesOut # 9
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.leader: 2 → none
      peers.1.connection: open → "none"
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk2>zk1: "[{kind: UPTODATE}] → []"
      budgets.timeouts: 1 → 0
  - action: LeaderStepsDown # 10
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
  - action: ElectZooKeeperLeader # 11
    choice: { leader: 3, voters: [ 1, 3 ] }
    changes:
      servers.1.acceptedEpoch: 2 → 3
      servers.3.acceptedEpoch: 1 → 3
      servers.3.currentEpoch: 1 → 3
      peers.1.state: looking → following
      peers.{1,3}.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.state: looking → leading
      peers.3.learners.1: "absent → {phase: promised, acceptedEpoch: 2, lastZxid: 1000002, hasPromised: t…"
      peers.3.proposedEpoch: none → 3
  - action: SynchroniseLearner # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 13
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleProposal # 14
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 15
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.committed: "[] → [1000003]"
      quorumChannels.zk3>zk1: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 16
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.synchronisation.committed: "[1000003] → []"
      peers.1.synchronisation.newLeader: none → []
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 3000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 3}] → []"
  - action: HandleAck # 17
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.role: looking → leading
      servers.3.lastProcessed: 1000003 → 3000000
      peers.3.phase: synchronisation → broadcast
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      peers.3.lastProposed: 0 → 3000000
      peers.3.lastCommitted: 0 → 3000000
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 3000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
      history.zkCommitted: "[] → [1000003]"
      history.quorum.leaders: "{1: [3], 2: [2]} → {1: [3], 2: [2], 3: [3]}"
      history.quorum.before.3000000: absent → 1000003
