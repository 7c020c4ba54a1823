# ZOOKEEPER-1675: A deposed leader still serves a sync, so the client's next read misses a write that the new leader has committed.
# 1. A client is connected to the leader, which has just proposed a write. One follower has the proposal. Both followers leave the leader and elect the one that has it. When its epoch is established, the write is committed.
# 2. The old leader has not noticed this yet. The client sends it a sync. The old leader responds at once, because for a client of the leader itself, a sync is like a read.
# 3. The client reads, and does not see the write that was committed before it sent the sync.
# Fixed: In a proposed change, a leader with nothing to commit asks a quorum whether it still leads before it responds to a sync (apache/zookeeper#2069). Until then, the documentation says that a sync and a read are not linearizable.
#
# Violated: ZOOKEEPER-1675: A deposed leader still serves a sync, so the client's next read misses a write that the new leader has committed.
# The trace has 11 steps.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1675.yaml

format: quorate-trace/2
property: syncs-are-fresh
says: "ZOOKEEPER-1675: A deposed leader still serves a sync, so the client's next read misses a write that the new leader has committed."
model: zookeeper
baseline: defaults-2026
config:
  attachedTo: 3
  zookeeper: { grain: zab, election: oracleWithEpoch, newLeaderSteps: atOnce, zxidGaps: refused }
  budgets: { serverCrashes: 0, timeouts: 2, transactions: 1, writes: 0, reads: 1 }
found: { by: exhaustive, states: 4314, depth: 12, shortest: true }
where: { server: 3, client: client1, zxid: 1000003 }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 3 }
    changes:
      servers.3.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastProposed: 1000002 → 1000003
      quorumChannels.{zk3>zk1,zk3>zk2}: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
      quorumChannels.zk3>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LearnerTimesOut # 3
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.1.leader: 3 → none
      peers.1.connection: open → "none"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      budgets.timeouts: 2 → 1
  - action: LearnerTimesOut # 4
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
  - action: ElectZooKeeperLeader # 5
    choice: { leader: 1, voters: [ 1, 2 ] }
    changes:
      servers.{1,2}.acceptedEpoch: 1 → 2
      servers.1.currentEpoch: 1 → 2
      peers.1.state: looking → leading
      peers.{1,2}.phase: election → synchronisation
      peers.1.learners.2: "absent → {phase: promised, acceptedEpoch: 1, lastZxid: 1000002, hasPromised: t…"
      peers.1.proposedEpoch: none → 2
      peers.2.state: looking → following
      peers.2.leader: none → 1
      peers.2.connection: '"none" → open'
  - action: SynchroniseLearner # 6
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: promised → synchronising
      quorumChannels.zk1>zk2: "+ {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleHistory # 7
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.synchronisation: "none → {mode: HISTORY, notLogged: [], committed: [], newLeader: none, toAckn…"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "− {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…"
  - action: HandleNewLeader # 8
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      peers.2.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
      quorumChannels.zk2>zk1: "[] → [{kind: ACK, zxid: 2000000}]"
  - action: HandleAck # 9
    choice: { leader: 1, learner: 2 }
    changes:
      servers.1.role: looking → leading
      servers.1.lastProcessed: 1000003 → 2000000
      peers.1.phase: synchronisation → broadcast
      peers.1.learners.2.phase: synchronising → upToDate
      peers.1.learners.2.hasAcknowledged: false → true
      peers.1.lastProposed: 0 → 2000000
      peers.1.lastCommitted: 0 → 2000000
      quorumChannels.zk1>zk2: "[] → [{kind: UPTODATE}]"
      quorumChannels.zk2>zk1: "[{kind: ACK, zxid: 2000000}] → []"
      history.zkCommitted: "[] → [1000003]"
      history.quorum.leaders: "{1: [3]} → {1: [3], 2: [1]}"
      history.quorum.before: "{1000003: 1000002} → {1000003: 1000002, 2000000: 1000003}"
  - action: ClientReads # 10
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientReads}]"
      zkChannels.client1>zk3: "+ {kind: Request, operations: [{op: sync}, {op: getData, path: /shared}…"
      budgets.reads: 1 → 0
  - action: ServeRequest # 11
    choice: { server: 3, client: client1 }
    changes:
      zkChannels.client1>zk3: "− {kind: Request, operations: [{op: sync}, {op: getData, path: /shared}…"
      zkChannels.zk3>client1: "+ {kind: Response, results: [{ok: true}, {ok: true, path: /shared, data…"
      history.quorum.staleSyncs: "+ {server: 3, client: client1, zxid: 1000003}"
