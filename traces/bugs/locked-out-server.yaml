# locked-out-server: A server that has accepted a later epoch than that of the leader cannot join its ensemble until the next election.
# 1. A server is elected, and accepts the epoch that it proposes. It loses its followers before they learn of that epoch. This happens twice.
# 2. The other servers elect a leader without it, whose epoch is lower.
# 3. The server rejects that leader each time it finds it. The ensemble works, but survives one failure fewer.
# Fixed: No fix is known. With `stepsDown` the leader steps down when such a server connects.
#
# Violated: locked-out-server: A server that has accepted a later epoch than that of the leader cannot join its ensemble until the next election.
# by 8 steps, and 16 after faults stop, and then an endless loop of 4.
# See it happen: quorate replay traces/bugs/locked-out-server.yaml

property: trees-converge
says: "locked-out-server: A server that has accepted a later epoch than that of the leader cannot join its ensemble until the next election."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: zab, zxidGaps: refused }
  budgets: { serverCrashes: 3, writes: 0 }
found: { by: exhaustive, states: 490621, depth: 67, shortest: true }
where: { what: not serving, server: 2 }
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
      peers.1.connection: open → none
      budgets.serverCrashes: 3 → 2
  - action: RestartServer # 2
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: CrashServer # 3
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
      peers.2.connection: open → none
      budgets.serverCrashes: 2 → 1
  - action: RestartServer # 4
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 2, voters: [ 1, 2 ] }
    changes:
      peers.1.state: looking → following
      peers.{1,2}.phase: election → discovery
      peers.1.leader: none → 2
      peers.2.state: looking → leading
  - action: ConnectToLeader # 6
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk2: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 7
    choice: { leader: 2, learner: 1 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      peers.2.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.2.proposedEpoch: none → 2
      quorumChannels.zk1>zk2: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk2>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: CrashServer # 8
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000002 → 0
      peers.1.state: following → looking
      peers.1.phase: discovery → election
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      quorumChannels.zk2>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
      budgets.serverCrashes: 1 → 0
healing:
  - action: LeaderStepsDown # 1
    choice: { leader: 2 }
    changes:
      peers.2.state: leading → looking
      peers.2.phase: discovery → election
      peers.2.learners.1: "{phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, … → absent"
      peers.2.proposedEpoch: 2 → none
  - action: FindLeader # 2
    choice: { leader: 3, learner: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → discovery
      peers.2.leader: none → 3
  - action: ConnectToLeader # 3
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
  - action: RestartServer # 4
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
  - action: FindLeader # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → discovery
      peers.1.leader: none → 3
  - action: ConnectToLeader # 6
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 7
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 1}]"
  - action: HandleLeaderInfo # 8
    choice: { server: 1 }
    changes:
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk3: "+ {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 1}] → []"
  - action: HandleAckEpoch # 9
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: informed → promised
      peers.3.learners.1.lastZxid: 0 → 1000002
      quorumChannels.zk1>zk3: "− {kind: ACKEPOCH, currentEpoch: none, lastZxid: 1000002}"
  - action: SynchroniseLearner # 10
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…  + {kind: NEWLEADER, epoch: 1}"
  - action: HandleHistory # 11
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: HISTORY, notLogged: [], committed: [], newLeader: none, toAckn…"
      quorumChannels.zk3>zk1: "− {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…"
  - action: HandleNewLeader # 12
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: none → [acknowledge]
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 1}] → []"
  - action: PrepareForNewLeader # 13
    choice: { server: 1 }
    changes:
      peers.1.synchronisation.newLeader: "[acknowledge] → []"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
  - action: HandleAck # 14
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: synchronising → upToDate
      peers.3.learners.1.hasAcknowledged: false → true
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
      quorumChannels.zk3>zk1: "[] → [{kind: UPTODATE}]"
  - action: HandleUpToDate # 15
    choice: { server: 1 }
    changes:
      servers.1.role: looking → following
      servers.1.leader: none → 3
      peers.1.phase: synchronisation → broadcast
      peers.1.synchronisation: "{mode: HISTORY, notLogged: [], committed: [], newLeader: [], toAcknow… → none"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000000}]"
      quorumChannels.zk3>zk1: "[{kind: UPTODATE}] → []"
  - action: HandleAck # 16
    choice: { leader: 3, learner: 1 }
    changes:
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000000}] → []"
loop:
  - action: HandleFollowerInfo # 1
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.learners.2: "absent → {phase: informed, acceptedEpoch: 2, lastZxid: 0, hasPromised: false, …"
      quorumChannels.zk2>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 2}"
      quorumChannels.zk3>zk2: "[] → [{kind: LEADERINFO, epoch: 1}]"
  - action: HandleLeaderInfo # 2
    choice: { server: 2 }
    changes:
      peers.2.state: following → looking
      peers.2.phase: discovery → election
      peers.2.leader: 3 → none
      peers.2.connection: open → none
      quorumChannels.zk3>zk2: "[{kind: LEADERINFO, epoch: 1}] → []"
  - action: FindLeader # 3
    choice: { leader: 3, learner: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → discovery
      peers.2.leader: none → 3
  - action: ConnectToLeader # 4
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      peers.3.learners.2: "{phase: informed, acceptedEpoch: 2, lastZxid: 0, hasPromised: false, … → absent"
      quorumChannels.zk2>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 2}"
