import type { MutantConfig, PropertyMutant } from "./mutant.ts"

/**
 * An ensemble with `grain: server`, without clients and with only these faults. All other choices are set to the
 * coarsest level of detail, and the bugs that every release has are corrected.
 */
const server = (budgets: MutantConfig, behaviour: MutantConfig = {}, more: MutantConfig = {}): MutantConfig => ({
  clients: 0,
  zookeeper: {
    grain: "server",
    newLeaderSteps: "atOnce",
    snapshotTransfer: "atOnce",
    lateAnswers: "dropped",
    truncation: "toCommitted",
    earlierAcknowledgements: "forgotten",
    bootEpoch: "fromLog",
    snapshotAfterTruncation: "passedOver",
    truncatedLog: "exact",
    logBeforeSync: "dropped",
    ...behaviour,
  },
  budgets: { serverCrashes: 0, writes: 0, ...budgets },
  ...more,
})

/** The same with an oracle that elects the leader and agrees on the epoch. */
const elected = (budgets: MutantConfig, behaviour: MutantConfig = {}, more: MutantConfig = {}): MutantConfig =>
  server(budgets, { election: "oracleWithEpoch", ...behaviour }, more)

/** Mutants for properties that only an ensemble with `grain: server` can break. */
export const serverMutants: readonly PropertyMutant[] = [
  {
    property: "leaders-are-voted-for",
    system: "zookeeper",
    wrong: "a server ends its election when every server has voted, even for different leaders",
    config: server({ serverCrashes: 1 }),
    set: { "zookeeper.electionEnd": "everybody" },
  },
  {
    property: "leaders-are-voted-for",
    system: "zookeeper",
    wrong: "a server goes back to the election round in which others have found it",
    config: server({ serverCrashes: 1 }),
    set: { "zookeeper.leaderRound": "ignored" },
  },
  {
    property: "acknowledged-writes-survive",
    system: "zookeeper",
    wrong: "a leader continues though a follower has a longer history",
    config: server({ serverCrashes: 1, transactions: 1 }),
    set: { "zookeeper.historyCheck": "unchecked" },
    isRare: true,
  },
  {
    property: "leaders-are-joined-when-heard",
    system: "zookeeper",
    wrong: "a server joins a leader that said in an earlier round that it leads",
    config: server({ serverCrashes: 1 }),
    set: { "zookeeper.leaderHeard": "ever" },
  },
  {
    property: "votes-only-improve",
    system: "zookeeper",
    wrong: "of two votes with the same zxid the one for the larger server number wins, whatever their epochs",
    config: server({ serverCrashes: 3, transactions: 1 }, { newLeaderSteps: "stepwise" }, { servers: 2 }),
    set: { "zookeeper.voteOrder": "numberOverEpoch" },
    isRare: true,
  },
  {
    property: "servers-agree",
    system: "zookeeper",
    wrong: "a server counts a multi as applied when it has applied only a part of it",
    config: {
      ...elected({ serverCrashes: 1, nodeChanges: 1, snapshots: 1 }, { observers: 1 }),
      servers: 1,
    },
    set: { "zookeeper.multiProgress": "firstChange" },
  },
  {
    property: "epochs-are-promised-once",
    system: "zookeeper",
    wrong: "a learner follows a leader of an earlier epoch than it has accepted",
    config: elected({ serverCrashes: 3 }, { election: "oracle" }),
    set: { "zookeeper.earlierEpoch": "accepted" },
    isRare: true,
  },
  {
    property: "epochs-begin-with-a-majority",
    system: "zookeeper",
    wrong: "a leader begins its epoch without waiting for promises",
    config: elected({ serverCrashes: 1 }, { election: "oracle" }),
    set: { "zookeeper.epochAcknowledgements": "none" },
  },
  {
    property: "acknowledged-epochs-are-stored",
    system: "zookeeper",
    wrong: "a follower stores its epoch only when it starts to serve (ZOOKEEPER-1282)",
    config: elected({ serverCrashes: 1 }),
    set: { "zookeeper.newLeaderEpoch": "atUpToDate" },
  },
  {
    property: "proposed-epochs-are-new",
    system: "zookeeper",
    wrong: "a leader whose own epoch is the largest proposes the epoch of a learner again",
    config: elected({ serverCrashes: 1, timeouts: 1 }, { election: "oracle" }),
    set: { "zookeeper.epochChoice": "aboveGreater" },
  },
  {
    property: "proposed-epochs-are-new",
    system: "zookeeper",
    wrong: "a leader proposes the largest epoch that any server has accepted, as if it were a new one",
    config: elected({ serverCrashes: 1 }, { election: "oracle" }),
    set: { "zookeeper.epochChoice": "greatest" },
  },
  {
    property: "acknowledged-writes-survive",
    system: "zookeeper",
    wrong: "a follower acknowledges its leader's history before it is on disk",
    config: elected({ transactions: 1, serverCrashes: 2 }),
    set: { "zookeeper.newLeaderLog": "none" },
  },
  {
    property: "messages-are-legal",
    system: "zookeeper",
    wrong: "a follower acknowledges NEWLEADER before its log thread has written the history",
    config: elected({ transactions: 1, serverCrashes: 1 }),
    set: { "zookeeper.newLeaderLog": "queued" },
  },
  {
    property: "followers-serve-what-is-decided",
    system: "zookeeper",
    wrong: "a follower writes the history to disk, and serves clients before it has applied it",
    config: elected({ transactions: 1, serverCrashes: 1 }),
    set: { "zookeeper.newLeaderLog": "all" },
  },
  {
    property: "followers-have-their-leaders-history",
    system: "zookeeper",
    wrong: "a server starts an election with fewer transactions in memory than in its log",
    config: elected({ transactions: 1, timeouts: 2 }),
    set: { "zookeeper.lookingDatabase": "asItWas" },
  },
  {
    property: "followers-have-their-leaders-history",
    system: "zookeeper",
    wrong: "the log thread of a server still writes after the server has replayed its log for a new election",
    config: elected({ transactions: 1, timeouts: 2 }),
    set: { "zookeeper.lookingLogThread": "stoppedLate" },
  },
  {
    property: "applied-transactions-are-logged",
    system: "zookeeper",
    wrong:
      "a server keeps a leader's snapshot in memory though it has lost that leader before it wrote the snapshot to disk",
    config: elected({ transactions: 1, timeouts: 2 }, { commitLogCount: 1, logOnDisk: "tooLarge" }),
    set: { "zookeeper.incompleteSnapshot": "kept" },
  },
  {
    property: "remembered-transactions-have-no-gaps",
    system: "zookeeper",
    wrong: "a server does not remember the transactions that it applied during synchronisation",
    config: elected({ transactions: 2, timeouts: 1 }),
    set: { "zookeeper.syncedTransactions": "notRemembered" },
  },
  {
    property: "servers-start-from-their-disks",
    system: "zookeeper",
    wrong: "a server uses an epoch that it could not write to disk",
    config: elected({ serverCrashes: 2, timeouts: 1, epochWriteFailures: 1 }, { election: "oracle" }),
    set: { "zookeeper.epochFiles": "memoryFirst" },
  },
  {
    property: "sequential-names-are-new",
    system: "zookeeper",
    wrong: "a leader that rolls back a multi forgets pending changes of the parent nodes",
    config: elected({ nodeChanges: 3 }, {}, { servers: 1 }),
    set: { "zookeeper.multiRollback": "forgetsParents" },
  },
  {
    property: "proposals-are-settled",
    system: "zookeeper",
    wrong: "a leader that runs out of zxids continues into the next epoch",
    config: elected({ transactions: 2 }, { zxidsPerEpoch: 3 }),
    set: { "zookeeper.zxidRollover": "goesOn" },
  },
]
