# Broken: ZooKeeper never refuses to create a sequential node because the name that it chose already exists. Wrong here: a leader that rolls back a multi forgets pending changes of the parent nodes
# by 3 steps.
# See it happen: quorate replay traces/zookeeper/sequential-names-are-new.yaml

property: sequential-names-are-new
says: "ZooKeeper never refuses to create a sequential node because the name that it chose already exists. Wrong here: a leader that rolls back a multi forgets pending changes of the parent nodes"
model: zookeeper
config:
  servers: 1
  clients: 0
  attachedTo: 0
  newServers: 0
  zookeeper:
    grain: server
    observers: 0
    electionQuorum: majority
    electors: all
    writeQuorum: majority
    flush: beforeAck
    watches: eventFirst
    reconnection: monotonic
    sessionEnd: removesEphemerals
    synchronisation: leadersHistory
    zxidsPerEpoch: 999999
    election: oracleWithEpoch
    voteOrder: epochFirst
    electionEnd: quorum
    leaderRound: checked
    leaderHeard: inRound
    sameVotes: leaderAndEpoch
    voteRefresh: onceServing
    lateAnswers: dropped
    electionConnections: separate
    electionKeepAlive: "off"
    leaderSupport: voters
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
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    logGap: noticed
    syncedTransactions: remembered
    differenceZxid: asApplied
    closingSessions: refused
    sessionOwner: checked
    sync: leaderAlone
    newEpochZxid: shown
    commitLogCount: 500
    snapCount: 100000
    lockOwner: session
    zxidRollover: stepsDown
    lastZxid: database
    missingSnapshot: refused
    learnerSnapshot: synced
    emptyDatabase: votes
    epochFiles: fileFirst
    bootEpoch: fromLog
    snapshotAfterTruncation: passedOver
    multiProgress: whole
    replay: idempotent
    multiRollback: forgetsParents
  inFlight: dropped
  budgets:
    serverCrashes: 0
    serverDiskLosses: 0
    serverTailLosses: 0
    cuts: 0
    timeouts: 0
    sessionExpiries: 0
    clientCrashes: 0
    transactions: 0
    nodeChanges: 3
    snapshots: 0
    serverSnapshotLosses: 0
    epochWriteFailures: 0
    writes: 0
    creates: 0
    closes: 0
    reads: 0
    watches: 0
found:
  by: random
  seed: 1
  path: "10:0:0"
  runs: 241
  steps: 1639
  shrunkFrom: 4
  shortest: true
where: { path: /nodes/n0000000000 }
steps:
  # 1
  - action: ProposeNodeChange
    choice: { leader: 1, change: multi }
    changes:
      peers.1.outstanding: "+ {txn: {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxi…"
      peers.1.lastProposed: 1000002 → 1000003
      peers.1.logQueue: "+ {zxid: 1000003, changes: {/nodes: {data: none, version: 0, czxid: 100…"
      budgets.nodeChanges: 3 → 2
      history.quorum.before: "{} → {1000003: 1000002}"
  # 2
  - action: ProposeNodeChange
    choice: { leader: 1, change: multi }
    changes:
      peers.1.forgotten: "[] → [/nodes]"
      budgets.nodeChanges: 2 → 1
  # 3
  - action: ProposeNodeChange
    choice: { leader: 1, change: create }
    changes:
      budgets.nodeChanges: 1 → 0
      history.quorum.collisions: "[] → [/nodes/n0000000000]"
