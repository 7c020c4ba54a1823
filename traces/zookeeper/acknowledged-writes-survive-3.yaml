# Violated: Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: a leader continues though a follower has a longer history
# The trace has 22 steps.
# See it happen: quorate replay traces/zookeeper/acknowledged-writes-survive-3.yaml

format: quorate-trace/2
property: acknowledged-writes-survive
says: "Every acknowledged write is on the disks of a majority, and every later leader has it. Wrong here: a leader continues though a follower has a longer history"
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: server, lateAnswers: dropped, historyCheck: unchecked, newLeaderSteps: atOnce,
    snapshotTransfer: atOnce, zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten,
    bootEpoch: fromLog, snapshotAfterTruncation: passedOver, truncatedLog: exact, logBeforeSync: dropped }
  budgets: { transactions: 1, writes: 0 }
found: { by: exhaustive, states: 543363, depth: 23, shortest: true }
where: { what: a leader is without it, leader: 3, zxid: 1000003 }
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
  - action: LogTransaction # 3
    choice: { server: 1 }
    changes:
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleProposal # 4
    choice: { server: 2 }
    changes:
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk3>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: LogTransaction # 5
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[] → [{kind: ACK, zxid: 1000003}]"
  - action: HandleAck # 6
    choice: { leader: 3, learner: 1 }
    changes:
      peers.3.outstanding.0.acks: "[] → [1]"
      quorumChannels.zk1>zk3: "[{kind: ACK, zxid: 1000003}] → []"
  - action: HandleAck # 7
    choice: { leader: 3, learner: 2 }
    changes:
      peers.3.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.3.lastCommitted: 1000002 → 1000003
      peers.3.commitQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk3: "[{kind: ACK, zxid: 1000003}] → []"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[] → [{kind: COMMIT, zxid: 1000003}]"
      history.zkCommitted: "[] → [1000003]"
  - action: CrashServer # 8
    choice: { server: 3 }
    changes:
      servers.3.up: true → false
      servers.3.role: leading → looking
      servers.3.tree.nodes./.pzxid: 1000002 → 0
      servers.3.tree.nodes./.creates: 2 → 0
      servers.3.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.3.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.3.lastProcessed: 1000002 → 0
      peers.{1,2}.connection: open → lost
      peers.3.state: leading → looking
      peers.3.phase: broadcast → election
      peers.3.election.round: 1 → 0
      peers.3.election.vote: "{leader: 3, zxid: 0, epoch: 1} → none"
      peers.3.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.learners.2: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.3.proposedEpoch: 1 → none
      peers.3.lastProposed: 1000003 → 0
      peers.3.lastCommitted: 1000003 → 0
      peers.3.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.commitQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.3.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      quorumChannels.{zk3>zk1,zk3>zk2}: "[{kind: COMMIT, zxid: 1000003}] → []"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 9
    choice: { server: 3 }
    changes:
      servers.3.up: false → true
      servers.3.tree.nodes./.pzxid: 0 → 1000002
      servers.3.tree.nodes./.creates: 0 → 2
      servers.3.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.3.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.3.lastProcessed: 0 → 1000002
      peers.3.election.round: 0 → 1
      peers.3.election.vote: "none → {leader: 3, zxid: 1000002, epoch: 1}"
      peers.3.election.received.3: "absent → {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
      electionChannels.{zk3>zk1,zk3>zk2}: "+ {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 10
    choice: { from: 3, to: 1 }
    changes:
      electionChannels.zk1>zk3: "+ {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk3>zk1: "− {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 11
    choice: { from: 1, to: 3 }
    changes:
      peers.3.election.received.1: "absent → {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      peers.3.election.outOfElection.1: "absent → {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk1>zk3: "− {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 12
    choice: { from: 3, to: 2 }
    changes:
      electionChannels.zk2>zk3: "+ {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk3>zk2: "− {state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 13
    choice: { from: 2, to: 3 }
    changes:
      peers.3.state: looking → leading
      peers.3.phase: election → discovery
      peers.3.election.vote.zxid: 1000002 → 0
      peers.3.election.received.1: "{state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}} → absent"
      peers.3.election.received.3: "{state: looking, round: 1, vote: {leader: 3, zxid: 1000002, epoch: 1}} → absent"
      peers.3.election.outOfElection.1: "{state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}} → absent"
      electionChannels.zk2>zk3: "− {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: LearnerLeaves # 14
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 3 → none
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 3 → 1
      peers.1.election.vote.zxid: 0 → 1000003
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      peers.1.leader: 3 → none
      peers.1.connection: lost → none
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      electionChannels.{zk1>zk2,zk1>zk3}: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
  - action: HandleNotification # 15
    choice: { from: 1, to: 2 }
    changes:
      electionChannels.zk1>zk2: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      electionChannels.zk2>zk1: "+ {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 16
    choice: { from: 1, to: 3 }
    changes:
      electionChannels.zk1>zk3: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      electionChannels.zk3>zk1: "+ {state: leading, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 17
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.outOfElection.2: "absent → {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
      electionChannels.zk2>zk1: "− {state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: HandleNotification # 18
    choice: { from: 3, to: 1 }
    changes:
      peers.1.state: looking → following
      peers.1.phase: election → discovery
      peers.1.election.round: 2 → 1
      peers.1.election.vote.leader: 1 → 3
      peers.1.election.vote.zxid: 1000003 → 0
      peers.1.election.received.1: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}} → absent"
      peers.1.election.outOfElection.2: "{state: following, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}} → absent"
      peers.1.leader: none → 3
      electionChannels.zk3>zk1: "− {state: leading, round: 1, vote: {leader: 3, zxid: 0, epoch: 1}}"
  - action: ConnectToLeader # 19
    choice: { server: 1 }
    changes:
      peers.1.connection: none → open
      quorumChannels.zk1>zk3: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 20
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.acceptedEpoch: 1 → 2
      peers.3.learners.1: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.3.proposedEpoch: none → 2
      quorumChannels.zk1>zk3: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
      quorumChannels.zk3>zk1: "[] → [{kind: LEADERINFO, epoch: 2}]"
  - action: HandleLeaderInfo # 21
    choice: { server: 1 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.phase: discovery → synchronisation
      quorumChannels.zk1>zk3: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000003}"
      quorumChannels.zk3>zk1: "[{kind: LEADERINFO, epoch: 2}] → []"
  - action: HandleAckEpoch # 22
    choice: { leader: 3, learner: 1 }
    changes:
      servers.3.currentEpoch: 1 → 2
      peers.3.phase: discovery → synchronisation
      peers.3.learners.1.phase: informed → promised
      peers.3.learners.1.lastZxid: 0 → 1000003
      peers.3.learners.1.hasPromised: false → true
      quorumChannels.zk1>zk3: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000003}"
