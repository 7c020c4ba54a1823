# ZOOKEEPER-3642: A server that loses its leader before it has written the leader's snapshot to disk keeps using it, and loses these transactions when it restarts.
# 1. A follower that is far behind receives the leader's tree by SNAP. It leaves the leader before it receives NEWLEADER, which would make it write the tree to disk.
# 2. It reports that it has everything in this tree. So the next leader sends it nothing, or only later transactions.
# 3. It serves transactions that are not on its disk at all, and loses them when it restarts.
# Fixed: If a server looks for a leader again before its snapshot is complete, it drops its tree in memory and reads its disk.
#
# Violated: ZOOKEEPER-3642: A server that loses its leader before it has written the leader's snapshot to disk keeps using it, and loses these transactions when it restarts.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-3642.yaml

format: quorate-trace/2
property: applied-transactions-are-logged
says: "ZOOKEEPER-3642: A server that loses its leader before it has written the leader's snapshot to disk keeps using it, and loses these transactions when it restarts."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce,
    incompleteSnapshot: kept, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten,
    logOnDisk: tooLarge, commitLogCount: 1 }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 7344, depth: 18, shortest: true }
where: { server: 1, zxid: 1000003 }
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
  - action: FindLeader # 2
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: upToDate → promised
      peers.3.learners.1.acceptedEpoch: 0 → 1
      peers.3.learners.1.lastZxid: 0 → 1000002
      peers.3.learners.1.hasAcknowledged: true → false
  - action: ProposeWrite # 3
    choice: { leader: 3 }
    changes:
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      peers.3.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: LogTransaction # 4
    choice: { server: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding.0.acks: "[] → [3]"
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
  - action: HandleProposal # 5
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 6
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 7
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.zk3>zk2: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: ApplyCommitted # 8
    choice: { server: 3 }
    changes:
      servers.3.tree.nodes./shared.version: 0 → 1
      servers.3.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.3.lastProcessed: 1000002 → 1000003
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog.0.zxid: 1000002 → 1000003
      peers.3.committedLog.0.changes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
  - action: SynchroniseLearner # 9
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 10
    choice: { server: 1 }
    changes:
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.synchronisation: "none → {mode: SNAP, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      peers.1.committedLog: "− {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.zk3>zk1: "− {kind: SNAP, zxid: 1000003, tree: {nodes: {/: {data: none, version: 0…"
  - action: LearnerTimesOut # 11
    choice: { server: 1 }
    changes:
      peers.1.state: following → looking
      peers.1.phase: synchronisation → election
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.synchronisation: "{mode: SNAP, notLogged: [], committed: [], newLeader: none, toAcknowl… → none"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
      budgets.timeouts: 1 → 0
  - action: FindLeader # 12
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → synchronisation
      peers.1.leader: none → 3
      peers.1.connection: '"none" → open'
      peers.3.learners.1.phase: synchronising → promised
      peers.3.learners.1.lastZxid: 1000002 → 1000003
  - action: SynchroniseLearner # 13
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: DIFF, zxid: 1000003}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 14
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk3>zk1: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleNewLeader # 15
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 16
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 17
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [], toAcknowled… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
