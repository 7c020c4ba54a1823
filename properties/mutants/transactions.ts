import { oneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import type { MutantConfig, PropertyMutant } from "./mutant.ts"

const system = "transactions"

const noBudgets = Object.fromEntries(Object.keys(oneLogConfig.parse({}).budgets).map((name) => [name, 0]))

/** One partition, transactions of one record, and no budgets except these. Whatever can happen at once does. */
const tinyConfig = (budgets: MutantConfig, transactions: MutantConfig = {}): MutantConfig => ({
  kafka: { partitions: 1 },
  transactions: { producers: [{}], recordsPerTransaction: 1, ...transactions },
  prompt: ["answers", "partitions", "coordinator", "verification"],
  budgets: { ...noBudgets, transactionsBegun: 1, ...budgets },
})

const older = { protocol: "KIP-98" }

/** A mutant for each property of transactions. */
export const transactionMutants: readonly PropertyMutant[] = [
  {
    property: "one-outcome",
    system,
    wrong: "a transaction that times out keeps its epoch, so its producer keeps writing and commits the rest",
    config: {
      ...tinyConfig({ transactionTimeouts: 1 }, { version: "KIP-98", recordsPerTransaction: 2 }),
      kafka: { partitions: 2 },
    },
    set: { "transactions.timeoutEpoch": "kept" },
  },
  {
    property: "only-committed-is-visible",
    system,
    wrong: "a leader reads its high watermark twice for one fetch, and it passes an open transaction in between",
    config: tinyConfig({ transactionsBegun: 2, reads: 1 }),
    set: { "transactions.highWatermarkReads": "twice" },
  },
  {
    property: "stable-reads",
    system,
    wrong: "a fetch ends beyond the last stable offset, because the leader reads its high watermark twice",
    config: tinyConfig({ transactionsBegun: 2, reads: 1 }),
    set: { "transactions.highWatermarkReads": "twice" },
  },
  {
    property: "commits-survive",
    system,
    wrong: "a producer commits a transaction although it rejected one of its records",
    config: tinyConfig({ failedSends: 1 }),
    set: { "transactions.refusedRecord": "ignored" },
  },
  {
    property: "commits-become-visible",
    system,
    wrong: "a marker counts as written if it reaches a broker from which its partition has moved",
    config: tinyConfig({ leaderChanges: 1 }),
    set: { "transactions.markerWithoutReplica": "countsAsWritten" },
    // Random runs heal in one order, in which the marker reaches the right broker.
    isRare: true,
  },
  {
    property: "decisions-stand",
    system,
    wrong: "a new coordinator sends the markers of a decision that is not committed",
    config: {
      ...tinyConfig({ coordinatorChanges: 2, transactionTimeouts: 1 }, { load: "committed" }),
      prompt: ["answers", "partitions", "verification"],
    },
    set: { "transactions.load": "toLogEnd" },
    isRare: true,
  },
  {
    property: "replaced-coordinators-are-fenced",
    system,
    wrong: "a leader appends a late marker of a coordinator that was replaced",
    config: {
      ...tinyConfig({ coordinatorChanges: 1, lateMarkers: 1 }),
      prompt: ["answers", "partitions", "verification"],
    },
    set: { "transactions.olderCoordinator": "obeyed" },
    isRare: true,
  },
  {
    property: "open-transactions-are-listed",
    system,
    wrong: "a leader appends a late record without asking the coordinator",
    config: tinyConfig({ failedSends: 1 }, { producers: [older] }),
    set: { "transactions.verification": "disabled" },
  },
  {
    property: "successors-fence",
    system,
    wrong: "a fenced producer whose id has expired requests a new producer id, and continues",
    config: tinyConfig({ transactionsBegun: 2, producerStarts: 1, idExpiries: 1 }, { producers: [older, older] }),
    set: { "transactions.unknownIdError": "abortable" },
  },
  {
    property: "one-instance-per-epoch",
    system,
    wrong: "the abort of a fenced producer counts as a retry, and returns its successor's epoch",
    config: tinyConfig(
      { transactionsBegun: 2, producerStarts: 1 },
      { producers: [{}, older], endTxnRetry: "ownRaise" },
    ),
    set: { "transactions.endTxnRetry": "anyRaise" },
  },
  {
    property: "the-fenced-do-no-harm",
    system,
    wrong: "a fenced producer that asks for its next epoch aborts the open transaction of its successor",
    config: tinyConfig(
      { transactionsBegun: 2, producerStarts: 1, failedSends: 1 },
      { producers: [older, {}], ownRaise: "checked" },
    ),
    set: { "transactions.ownRaise": "uncheckedWhileOngoing" },
  },
  {
    property: "no-illegal-transition",
    system,
    wrong: "the coordinator's own abort raises the epoch twice, so that it overflows",
    config: tinyConfig({ transactionsBegun: 2, transactionTimeouts: 1 }, { maxEpoch: 2 }),
    set: { "transactions.fencingAbort": "raisesTwice", "transactions.abortAtMaxEpoch": "fails" },
  },
  {
    property: "producers-fail-for-a-reason",
    system,
    wrong: "the marker of the last transaction ends the verification of the next one's first record",
    config: tinyConfig({ transactionsBegun: 2 }),
    set: { "transactions.verificationGuard": "removedByAnyMarker" },
  },
  {
    property: "transactions-end",
    system,
    wrong: "a change that the coordinator has failed to write stays pending",
    config: { ...tinyConfig({ stateWriteTimeouts: 1 }), prompt: ["answers", "partitions", "verification"] },
    set: { "transactions.failedStateWrite": "staysPending" },
  },
]
