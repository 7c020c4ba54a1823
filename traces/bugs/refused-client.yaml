# refused-client: After an election, a client that has read from the new leader is rejected by every follower until the first transaction of the epoch.
# 1. The leader dies, and another server is elected. The new leader reports the zxid (epoch, 0), and its follower still reports the last transaction. Both have the same history.
# 2. A client continues its session at the new leader and reads. The response carries (epoch, 0), and the client remembers it.
# 3. The client loses that connection. The follower rejects it, because the client has seen a larger zxid than the follower has. Without a write this does not change, and the session may expire.
# Fixed: No fix is known. In the model, a leader reports the zxid of its last transaction to clients until its epoch has a transaction of its own.
#
# Violated: refused-client: After an election, a client that has read from the new leader is rejected by every follower until the first transaction of the epoch.
# The trace has 15 steps.
# See it happen: quorate replay traces/bugs/refused-client.yaml

format: quorate-trace/2
property: up-to-date-servers-take-every-client
says: "refused-client: After an election, a client that has read from the new leader is rejected by every follower until the first transaction of the epoch."
model: zookeeper
baseline: defaults-2026
config:
  attachedTo: 3
  zookeeper: { grain: zab, election: oracleWithEpoch, newLeaderSteps: atOnce, zxidGaps: refused }
  budgets: { writes: 0, watches: 1 }
found: { by: exhaustive, states: 2052, depth: 16, shortest: true }
where: { client: client1, seen: 2000000, server: 2, lastProcessed: 1000002 }
steps:
  - action: CrashServer # 1
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: leading → looking
      servers.3.tree.nodes./.pzxid: 1000002 → 0
      servers.3.tree.nodes./.creates: 2 → 0
      servers.3.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.tree.sessions: "{1: {client: client1}} → {}"
      servers.3.lastProcessed: 1000002 → 0
      servers.3.connections.client1: "{session: 1, dataWatches: [], childWatches: []} → absent"
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.round: 1 → 0
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000002 → 0
      peers.3.lastCommitted: 1000002 → 0
      budgets.serverCrashes: 1 → 0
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
  - action: RestartServer # 3
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.tree.sessions: "{} → {1: {client: client1}}"
      servers.3.lastProcessed: 0 → 1000002
  - action: ElectZooKeeperLeader # 4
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
  - action: SynchroniseLearner # 5
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.learners.1.phase: promised → synchronising
      quorumChannels.zk3>zk1: "+ {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…  + {kind: NEWLEADER, epoch: 2}"
  - action: HandleHistory # 6
    choice: { server: 1 }
    changes:
      peers.1.synchronisation: "none → {mode: HISTORY, notLogged: [], committed: [], newLeader: none, toAckn…"
      quorumChannels.zk3>zk1: "− {kind: HISTORY, snapshot: {nodes: {/: {data: none, version: 0, czxid:…"
  - action: HandleNewLeader # 7
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.synchronisation.newLeader: none → []
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 2000000}]"
      quorumChannels.zk3>zk1: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: HandleAck # 8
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
  - action: ClientDisconnects # 9
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connected → disconnected
      zkClients.client1.server: 3 → none
  - action: ClientConnects # 10
    choice: { client: client1, server: 3 }
    changes:
      zkClients.client1.phase: disconnected → connecting
      zkClients.client1.server: none → 3
      zkChannels.client1>zk3: "+ {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
  - action: ServeRequest # 11
    choice: { server: 3, client: client1 }
    changes:
      servers.3.connections.client1: "absent → {session: 1, dataWatches: [], childWatches: []}"
      zkChannels.client1>zk3: "− {kind: ConnectRequest, session: 1, lastZxidSeen: 0, watches: []}"
      zkChannels.zk3>client1: "+ {kind: ConnectResponse, session: 1}"
      peers.3.owners: "{} → {1: 3}"
  - action: ClientReceives # 12
    choice: { client: client1 }
    changes:
      zkClients.client1.phase: connecting → connected
      zkChannels.zk3>client1: "− {kind: ConnectResponse, session: 1}"
  - action: ClientWatches # 13
    choice: { client: client1 }
    changes:
      zkClients.client1.pending: "[] → [{purpose: ClientWatches}]"
      zkChannels.client1>zk3: "+ {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      budgets.watches: 1 → 0
  - action: ServeRequest # 14
    choice: { server: 3, client: client1 }
    changes:
      servers.3.connections.client1.dataWatches: "[] → [/shared]"
      servers.3.connections.client1.childWatches: "[] → [/nodes]"
      zkChannels.client1>zk3: "− {kind: Request, operations: [{op: getData, path: /shared, watch: true…"
      zkChannels.zk3>client1: "+ {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
  - action: ClientReceives # 15
    choice: { client: client1 }
    changes:
      zkClients.client1.lastZxidSeen: 0 → 2000000
      zkClients.client1.pending: "[{purpose: ClientWatches}] → []"
      zkClients.client1.watches.data:/shared: absent → 1000001
      zkClients.client1.watches.child:/nodes: absent → 1000002
      zkChannels.zk3>client1: "− {kind: Response, results: [{ok: true, path: /shared, data: none, vers…"
