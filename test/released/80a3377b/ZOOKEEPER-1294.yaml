# ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left.
# 1. Two servers have a vote, and a third one is an observer. The follower believes that its leader is lost, and looks for a leader.
# 2. The leader still has the observer, and counts two of two. So it does not step down.
# 3. The follower learns that the leader leads. But a quorum must confirm this, and there is no other server that could. So the follower looks for a leader for ever, and serves no clients.
# Fixed: The leader counts only servers that have a vote.
#
# Broken: ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left.
# by 1 step, and 2 of healing.
# See it happen: quorate replay traces/bugs/ZOOKEEPER-1294.yaml

property: trees-converge
says: "ZOOKEEPER-1294: A leader also counts observers when it checks whether it has a quorum, so it continues to serve after all followers have left."
model: zookeeper
config:
  servers: 2
  clients: 0
  attachedTo: 0
  newServers: 0
  zookeeper:
    grain: server
    observers: 1
    electionQuorum: majority
    electors: all
    writeQuorum: majority
    flush: beforeAck
    watches: eventFirst
    reconnection: monotonic
    sessionEnd: removesEphemerals
    synchronisation: leadersHistory
    zxidsPerEpoch: 999999
    election: fast
    voteOrder: epochFirst
    electionEnd: quorum
    leaderRound: checked
    leaderHeard: inRound
    sameVotes: leaderAndEpoch
    voteRefresh: onceServing
    lateAnswers: dropped
    leaderSupport: learners
    epochChoice: aboveAll
    epochAcknowledgements: quorum
    epochs: durable
    historyCheck: checked
    newLeaderLog: committed
    newLeaderEpoch: afterLog
    newLeaderSteps: atOnce
    newLeaderOrder: last
    snapshotTransfer: atOnce
    lookingDatabase: woundOn
    lookingLogThread: stopped
    incompleteSnapshot: cleared
    divergence: truncated
    truncation: toApplied
    earlierAcknowledgements: counted
    syncedTransactions: remembered
    differenceZxid: asApplied
    closingSessions: refused
    sessionOwner: checked
    sync: leaderAlone
    newEpochZxid: shown
    commitLogCount: 500
    snapCount: 100000
    zxidRollover: stepsDown
    lastZxid: database
    missingSnapshot: refused
    epochFiles: fileFirst
    bootEpoch: refused
    snapshotAfterTruncation: loaded
    multiProgress: whole
    replay: idempotent
    multiRollback: restoresParents
  inFlight: dropped
  budgets:
    serverCrashes: 0
    serverDiskLosses: 0
    serverTailLosses: 0
    cuts: 0
    timeouts: 1
    sessionExpiries: 0
    clientCrashes: 0
    transactions: 0
    nodeChanges: 0
    snapshots: 0
    serverSnapshotLosses: 0
    epochWriteFailures: 0
    writes: 0
    creates: 0
    closes: 0
    reads: 0
    watches: 0
found: { by: exhaustive, states: 3, depth: 2, shortest: true }
where: { what: no leader }
steps:
  # 1
  - action: LearnerTimesOut
    choice: { server: 1 }
    changes:
      servers.1.role: following → looking
      servers.1.leader: 2 → none
      peers.1.state: following → looking
      peers.1.phase: broadcast → election
      peers.1.election.round: 1 → 2
      peers.1.election.vote.leader: 2 → 1
      peers.1.election.received.1: "absent → {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      peers.1.election.formerVote: "none → {leader: 2, zxid: 1000002, epoch: 1}"
      peers.1.leader: 2 → none
      peers.1.connection: open → none
      electionChannels.zk1>zk2: "+ {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      budgets.timeouts: 1 → 0
healing:
  # 1
  - action: HandleNotification
    choice: { from: 1, to: 2 }
    changes:
      electionChannels.zk1>zk2: "− {state: looking, round: 2, vote: {leader: 1, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk1: "+ {state: leading, round: 1, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
  # 2
  - action: HandleNotification
    choice: { from: 2, to: 1 }
    changes:
      peers.1.election.outOfElection.2: "absent → {state: leading, round: 1, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
      electionChannels.zk2>zk1: "− {state: leading, round: 1, vote: {leader: 2, zxid: 1000002, epoch: 1}}"
