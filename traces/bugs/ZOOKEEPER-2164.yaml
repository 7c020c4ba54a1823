# ZOOKEEPER-2164: A server that restarts cannot rejoin its ensemble if the servers know their own addresses as 0.0.0.0.
# 1. The server with the smallest number restarts. It connects to the others and asks them to connect back, because their numbers are larger.
# 2. They connect to 0.0.0.0, which is themselves. They have a leader and send no votes of their own, so the server that restarted never learns who leads.
# Fixed: If a server sends a wildcard address, the other one uses the address in its own configuration.
#
# Violated: ZOOKEEPER-2164: A server that restarts cannot rejoin its ensemble if the servers know their own addresses as 0.0.0.0.
# The trace has 1 step, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-2164.yaml

format: quorate-trace/2
property: trees-converge
says: "ZOOKEEPER-2164: A server that restarts cannot rejoin its ensemble if the servers know their own addresses as 0.0.0.0."
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, lateAnswers: dropped, electionConnections: toWildcard, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused }
  budgets: { writes: 0 }
found: { by: exhaustive, states: 4, depth: 2, shortest: true }
where: { what: not serving, server: 1 }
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
      budgets.serverCrashes: 1 → 0
healing:
  - action: RestartServer # 1
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000002
      peers.1.election.round: 0 → 1
      peers.1.election.vote: "none → {leader: 1, zxid: 1000002, epoch: 1}"
      peers.1.election.received.1: "absent → {state: looking, round: 1, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk1>zk2,zk1>zk3}: "+ {state: looking, round: 1, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
