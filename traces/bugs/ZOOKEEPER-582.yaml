# ZOOKEEPER-582: A server with a snapshot but no later log starts again with old epoch numbers, so its new writes count as older than the snapshot.
# 1. All servers have a snapshot of epoch 1 and no log after it, as after an upgrade. The followers crash and restart.
# 2. Their logs contain no epoch, so the followers start as if there had never been one, and elect a leader.
# 3. The new leader leads in epoch 1. Another server still leads in this epoch, and has not noticed the election. The new leader's transactions get smaller zxids than the snapshots. So the next restart brings back the old data.
# Fixed: The zxid of the newest snapshot also counts, if it is larger than the last zxid of the log.
#
# Violated: ZOOKEEPER-582: A server with a snapshot but no later log starts again with old epoch numbers, so its new writes count as older than the snapshot.
# The trace has 9 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-582.yaml

format: quorate-trace/2
property: no-split-brain-in-zookeeper
says: "ZOOKEEPER-582: A server with a snapshot but no later log starts again with old epoch numbers, so its new writes count as older than the snapshot."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, epochs: fromLog, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, lastZxid: log }
  budgets: { serverCrashes: 2, writes: 0 }
found: { by: exhaustive, states: 454, depth: 10, shortest: true }
where: { what: two leaders in an epoch, leader: 2, epoch: 1, rival: 3 }
steps:
  - action: CrashServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 0
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 2 → 1
  - action: CrashServer # 2
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: following → looking
      servers.2.leader: 3 → none
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.2.state: following → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.2.leader: 3 → none
      peers.2.connection: open → "none"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 3
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.acceptedEpoch: 1 → 0
      servers.1.currentEpoch: 1 → 0
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: RestartServer # 4
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.acceptedEpoch: 1 → 0
      servers.2.currentEpoch: 1 → 0
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      servers.{1,2}.acceptedEpoch: 0 → 1
      servers.2.currentEpoch: 0 → 1
      peers.1.state: looking → following
      peers.{1,2}.phase: election → synchronisation
      peers.1.leader: none → 2
      peers.1.connection: '"none" → open'
      peers.2.state: looking → leading
      peers.2.learners.1: "absent → {phase: promised, acceptedEpoch: 0, lastZxid: 1000002, hasPromised: t…"
      peers.2.proposedEpoch: none → 1
  - action: SynchroniseLearner # 6
    choice: { leader: 2, learner: 1 }
    changes:
      peers.2.learners.1.phase: promised → synchronising
      quorumChannels.zk2>zk1: "+ {kind: DIFF, zxid: 1000002}  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleSynchronisation # 7
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk2>zk1: "− {kind: DIFF, zxid: 1000002}"
  - action: HandleNewLeader # 8
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 0 → 1
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk2>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: HandleAck # 9
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.role: looking → leading
      servers.2.lastProcessed: 1000002 → 1000000
      peers.2.phase: synchronisation → broadcast
      peers.2.learners.1.phase: synchronising → upToDate
      peers.2.learners.1.hasAcknowledged: false → true
      peers.2.lastProposed: 0 → 1000000
      peers.2.lastCommitted: 0 → 1000000
      quorumChannels.zk1>zk2: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: UPTODATE}]"
      history.quorum.leaders.1: "[3] → [2, 3]"
      history.quorum.before: "{} → {1000000: 1000002}"
