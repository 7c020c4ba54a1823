# ZOOKEEPER-4712: When a server re-enters leader election, its log thread keeps writing transactions after the server has reported its last zxid.
# 1. A server has a proposal in the queue of its log thread when it leaves its leader, or when its followers leave it.
# 2. It takes part in the next election, and is synchronised, with the content that its log has at that moment.
# 3. Only then does the log thread write the proposal. The new leader does not know about it.
# Fixed: Before a server looks for a leader again, its log thread writes everything that it has received, and stops.
#
# Violated: ZOOKEEPER-4712: When a server re-enters leader election, its log thread keeps writing transactions after the server has reported its last zxid.
# The trace has 9 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-4712.yaml

format: quorate-trace/2
property: followers-have-their-leaders-history
says: "ZOOKEEPER-4712: When a server re-enters leader election, its log thread keeps writing transactions after the server has reported its last zxid."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    lookingLogThread: leftRunning, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 2066, depth: 10, shortest: true }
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
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LearnerTimesOut # 3
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.timeouts: 2 → 1
  - action: LogTransaction # 4
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: LearnerTimesOut # 5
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
  - action: ElectZooKeeperLeader # 6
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
  - action: SynchroniseLearner # 7
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleSynchronisation # 8
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 9
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
