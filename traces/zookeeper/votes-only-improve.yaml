# Violated: Within a round, a server changes its vote only to a later epoch, a later transaction or a larger server id. Wrong here: of two votes with the same zxid the one for the larger server number wins, whatever their epochs
# The trace has 23 steps.
# See it happen: quorate replay traces/zookeeper/votes-only-improve.yaml

format: quorate-trace/2
property: votes-only-improve
says: "Within a round, a server changes its vote only to a later epoch, a later transaction or a larger server id. Wrong here: of two votes with the same zxid the one for the larger server number wins, whatever their epochs"
model: zookeeper
baseline: defaults-2026
config:
  servers: 2
  clients: 0
  zookeeper: { grain: server, voteOrder: numberOverEpoch, lateAnswers: dropped, snapshotTransfer: atOnce,
    zxidGaps: refused, truncation: toCommitted, earlierAcknowledgements: forgotten, bootEpoch: fromLog,
    snapshotAfterTruncation: passedOver, truncatedLog: exact, logBeforeSync: dropped }
  budgets: { serverCrashes: 3, transactions: 1, writes: 0 }
found: { by: exhaustive, states: 16063, depth: 24, shortest: true }
where: { server: 1, round: 1, from: { leader: 1, zxid: 1000003, epoch: 2 }, to: { leader: 2, zxid: 1000003, epoch: 1 } }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 2 }
    changes:
      peers.2.outstanding: "+ {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastProposed: 1000002 → 1000003
      peers.2.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "+ {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
      budgets.transactions: 1 → 0
      history.quorum.before: "{} → {1000003: 1000002}"
  - action: HandleProposal # 2
    choice: { server: 1 }
    changes:
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk2>zk1: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: CrashServer # 3
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.role: leading → looking
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000002 → 0
      peers.1.connection: open → lost
      peers.2.state: leading → looking
      peers.2.phase: broadcast → election
      peers.2.election.round: 1 → 0
      peers.2.election.vote: "{leader: 2, zxid: 0, epoch: 1} → none"
      peers.2.learners.1: "{phase: upToDate, acceptedEpoch: 0, lastZxid: 0, hasPromised: true, h… → absent"
      peers.2.proposedEpoch: 1 → none
      peers.2.outstanding: "− {txn: {zxid: 1000003, changes: {/shared: {data: none, version: 1, czx…"
      peers.2.lastProposed: 1000003 → 0
      peers.2.lastCommitted: 1000002 → 0
      peers.2.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}"
      budgets.serverCrashes: 3 → 2
  - action: LearnerLeaves # 4
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 2 → none
      servers.1.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.1.tree.nodes./shared.version: 0 → 1
      servers.1.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.1.lastProcessed: 1000002 → 1000003
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 2 → 1
      peers.1.election.vote.zxid: 0 → 1000003
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      peers.1.leader: 2 → none
      peers.1.connection: lost → none
      peers.1.logQueue: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.pending: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      electionChannels.zk1>zk2: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
  - action: RestartServer # 5
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 0, czxid: 1000001, mzxid: 1000001, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000002
      peers.2.election.round: 0 → 1
      peers.2.election.vote: "none → {leader: 2, zxid: 1000002, epoch: 1}"
      peers.2.election.received.2: "absent → {state: looking, round: 1, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk1: "+ {state: looking, round: 1, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  - action: HandleNotification # 6
    choice: { from: 1, to: 2 }
    changes:
      peers.2.election.round: 1 → 2
      peers.2.election.vote.leader: 2 → 1
      peers.2.election.vote.zxid: 1000002 → 1000003
      peers.2.election.received.2.round: 1 → 2
      peers.2.election.received.2.vote.leader: 2 → 1
      peers.2.election.received.2.vote.zxid: 1000002 → 1000003
      peers.2.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      peers.2.election.isDecided: false → true
      electionChannels.zk1>zk2: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      electionChannels.zk2>zk1.0.round: 1 → 2
      electionChannels.zk2>zk1.0.vote.leader: 2 → 1
      electionChannels.zk2>zk1.0.vote.zxid: 1000002 → 1000003
  - action: HandleNotification # 7
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.received.2: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
      peers.1.election.isDecided: false → true
      electionChannels.zk2>zk1: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}}"
  - action: ConcludeElection # 8
    choice: { server: 1 }
    changes:
      peers.1.state: looking → leading
      peers.1.phase: election → discovery
      peers.1.election.received.1: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}} → absent"
      peers.1.election.received.2: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}} → absent"
      peers.1.election.isDecided: true → false
  - action: ConcludeElection # 9
    choice: { server: 2 }
    changes:
      peers.2.state: looking → following
      peers.2.phase: election → discovery
      peers.2.election.received.1: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}} → absent"
      peers.2.election.received.2: "{state: looking, round: 2, vote: {leader: 1, zxid: 1000003, epoch: 1}} → absent"
      peers.2.election.isDecided: true → false
      peers.2.leader: none → 1
  - action: ConnectToLeader # 10
    choice: { server: 2 }
    changes:
      peers.2.connection: none → open
      quorumChannels.zk2>zk1: "+ {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleFollowerInfo # 11
    choice: { leader: 1, learner: 2 }
    changes:
      servers.1.acceptedEpoch: 1 → 2
      peers.1.learners.2: "absent → {phase: informed, acceptedEpoch: 1, lastZxid: 0, hasPromised: false, …"
      peers.1.proposedEpoch: none → 2
      quorumChannels.zk1>zk2: "[] → [{kind: LEADERINFO, epoch: 2}]"
      quorumChannels.zk2>zk1: "− {kind: FOLLOWERINFO, acceptedEpoch: 1}"
  - action: HandleLeaderInfo # 12
    choice: { server: 2 }
    changes:
      servers.2.acceptedEpoch: 1 → 2
      peers.2.phase: discovery → synchronisation
      quorumChannels.zk1>zk2: "[{kind: LEADERINFO, epoch: 2}] → []"
      quorumChannels.zk2>zk1: "+ {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: HandleAckEpoch # 13
    choice: { leader: 1, learner: 2 }
    changes:
      servers.1.currentEpoch: 1 → 2
      peers.1.phase: discovery → synchronisation
      peers.1.learners.2.phase: informed → promised
      peers.1.learners.2.lastZxid: 0 → 1000002
      peers.1.learners.2.hasPromised: false → true
      quorumChannels.zk2>zk1: "− {kind: ACKEPOCH, currentEpoch: 1, lastZxid: 1000002}"
  - action: SynchroniseLearner # 14
    choice: { leader: 1, learner: 2 }
    changes:
      peers.1.learners.2.phase: promised → synchronising
      quorumChannels.zk1>zk2: "+ {kind: DIFF, zxid: 1000003}  + {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…  + {kind: COMMIT, zxid: 1000003}  +…"
  - action: HandleSynchronisation # 15
    choice: { server: 2 }
    changes:
      peers.2.synchronisation: "none → {mode: DIFF, notLogged: [], committed: [], newLeader: none, toAcknowl…"
      quorumChannels.zk1>zk2: "− {kind: DIFF, zxid: 1000003}"
  - action: HandleProposal # 16
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.notLogged: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.lastReceived: absent → 1000003
      quorumChannels.zk1>zk2: "− {kind: PROPOSAL, txn: {zxid: 1000003, changes: {/shared: {data: none,…"
  - action: HandleCommit # 17
    choice: { server: 2 }
    changes:
      peers.2.synchronisation.committed: "[] → [1000003]"
      quorumChannels.zk1>zk2: "− {kind: COMMIT, zxid: 1000003}"
  - action: HandleNewLeader # 18
    choice: { server: 2 }
    changes:
      servers.2.log: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      servers.2.tree.nodes./shared.version: 0 → 1
      servers.2.tree.nodes./shared.mzxid: 1000001 → 1000003
      servers.2.lastProcessed: 1000002 → 1000003
      peers.2.synchronisation.notLogged: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      peers.2.synchronisation.committed: "[1000003] → []"
      peers.2.synchronisation.newLeader: none → [epoch, acknowledge]
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      quorumChannels.zk1>zk2: "[{kind: NEWLEADER, epoch: 2}] → []"
  - action: CrashServer # 19
    choice: { server: 1 }
    changes:
      servers.1.up: true → false
      servers.1.tree.nodes./.pzxid: 1000002 → 0
      servers.1.tree.nodes./.creates: 2 → 0
      servers.1.tree.nodes./shared: "{data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000… → absent"
      servers.1.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000003 → 0
      peers.1.state: leading → looking
      peers.1.phase: synchronisation → election
      peers.1.election.round: 2 → 0
      peers.1.election.vote: "{leader: 1, zxid: 1000003, epoch: 1} → none"
      peers.1.learners.2: "{phase: synchronising, acceptedEpoch: 1, lastZxid: 1000002, hasPromis… → absent"
      peers.1.proposedEpoch: 2 → none
      peers.1.committedLog: "− {zxid: 1000001, changes: {}, session: none}  − {zxid: 1000002, changes: {}, session: none}  − {zxid: 1000003, changes: {/shared: {data: n…"
      peers.2.connection: open → lost
      budgets.serverCrashes: 2 → 1
  - action: RestartServer # 20
    choice: { server: 1 }
    changes:
      servers.1.up: false → true
      servers.1.tree.nodes./.pzxid: 0 → 1000002
      servers.1.tree.nodes./.creates: 0 → 2
      servers.1.tree.nodes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
      servers.1.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.1.lastProcessed: 0 → 1000003
      peers.1.election.round: 0 → 1
      peers.1.election.vote: "none → {leader: 1, zxid: 1000003, epoch: 2}"
      peers.1.election.received.1: "absent → {state: looking, round: 1, vote: {leader: 1, zxid: 1000003, epoch: 2}}"
      peers.1.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      electionChannels.zk1>zk2: "+ {state: looking, round: 1, vote: {leader: 1, zxid: 1000003, epoch: 2}}"
  - action: CrashServer # 21
    choice: { server: 2 }
    changes:
      servers.2.up: true → false
      servers.2.tree.nodes./.pzxid: 1000002 → 0
      servers.2.tree.nodes./.creates: 2 → 0
      servers.2.tree.nodes./shared: "{data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000… → absent"
      servers.2.tree.nodes./nodes: "{data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000… → absent"
      servers.2.lastProcessed: 1000003 → 0
      peers.2.state: following → looking
      peers.2.phase: synchronisation → election
      peers.2.election.round: 2 → 0
      peers.2.election.vote: "{leader: 1, zxid: 1000003, epoch: 1} → none"
      peers.2.leader: 1 → none
      peers.2.connection: lost → none
      peers.2.synchronisation: "{mode: DIFF, notLogged: [], committed: [], newLeader: [epoch, acknowl… → none"
      peers.2.committedLog: "− {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      budgets.serverCrashes: 1 → 0
  - action: RestartServer # 22
    choice: { server: 2 }
    changes:
      servers.2.up: false → true
      servers.2.tree.nodes./.pzxid: 0 → 1000002
      servers.2.tree.nodes./.creates: 0 → 2
      servers.2.tree.nodes./shared: "absent → {data: none, version: 1, czxid: 1000001, mzxid: 1000003, pzxid: 10000…"
      servers.2.tree.nodes./nodes: "absent → {data: none, version: 0, czxid: 1000002, mzxid: 1000002, pzxid: 10000…"
      servers.2.lastProcessed: 0 → 1000003
      peers.2.election.round: 0 → 1
      peers.2.election.vote: "none → {leader: 2, zxid: 1000003, epoch: 1}"
      peers.2.election.received.2: "absent → {state: looking, round: 1, vote: {leader: 2, zxid: 1000003, epoch: 1}}"
      peers.2.committedLog: "+ {zxid: 1000003, changes: {/shared: {data: none, version: 1, czxid: 10…"
      electionChannels.zk2>zk1: "+ {state: looking, round: 1, vote: {leader: 2, zxid: 1000003, epoch: 1}}"
  - action: HandleNotification # 23
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.vote.leader: 1 → 2
      peers.1.election.vote.epoch: 2 → 1
      peers.1.election.received.1.vote.leader: 1 → 2
      peers.1.election.received.1.vote.epoch: 2 → 1
      peers.1.election.received.2: "absent → {state: looking, round: 1, vote: {leader: 2, zxid: 1000003, epoch: 1}}"
      peers.1.election.isDecided: false → true
      electionChannels.zk1>zk2.0.vote.leader: 1 → 2
      electionChannels.zk1>zk2.0.vote.epoch: 2 → 1
      electionChannels.zk2>zk1: "− {state: looking, round: 1, vote: {leader: 2, zxid: 1000003, epoch: 1}}"
