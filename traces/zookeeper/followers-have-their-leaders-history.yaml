# Violated: After a server has synchronised with its leader, its log has no transaction of an earlier epoch that the leader's history lacks. Wrong here: a server starts an election with fewer transactions in memory than in its log
# The trace has 8 steps.
# See it happen: quorate replay traces/zookeeper/followers-have-their-leaders-history.yaml

format: quorate-trace/2
property: followers-have-their-leaders-history
says: "After a server has synchronised with its leader, its log has no transaction of an earlier epoch that the leader's history lacks. Wrong here: a server starts an election with fewer transactions in memory than in its log"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, lateAnswers: dropped, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, lookingDatabase: asItWas, truncation: toCommitted, earlierAcknowledgements: forgotten,
    bootEpoch: fromLog, snapshotAfterTruncation: passedOver }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 1, writes: 0 }
found: { by: random, seed: 1, path: "127:0:0", runs: 622, steps: 11583, shrunkFrom: 15, shortest: true }
where: { server: 1, zxid: 1000003 }
steps:
  - action: LearnerTimesOut # 1
    choice: { server: 2 }
    changes:
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → none
      budgets.timeouts: 2 → 1
  - action: ProposeWrite # 2
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleProposal # 3
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LearnerTimesOut # 4
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 1000002, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → none
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.timeouts: 1 → 0
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.2.currentEpoch: 1 → 2
      peers.1.state: looking → following
      peers.{1,2}.phase: election → synchronisation
      peers.1.leader: none → 2
      peers.1.connection: none → open
      peers.2.state: looking → leading
      peers.2.learners.1: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.2.proposedEpoch: none → 2
  - action: SynchroniseLearner # 6
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 7
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 8
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
