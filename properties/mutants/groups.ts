import type { MutantConfig, PropertyMutant } from "./mutant.ts"

const system = "transactions"

/** An application of two instances with transactional ids of their own, and one input. */
const smallConfig = (application: string, budgets: MutantConfig, more: MutantConfig = {}): MutantConfig => ({
  kafka: { partitions: 1 },
  transactions: { producers: [{ transactionalId: "a" }, { transactionalId: "b" }], application, inputs: 1, ...more },
  prompt: ["answers", "coordinator", "verification"],
  budgets: { transactionsBegun: 0, producerStarts: 0, coordinatorChanges: 0, ...budgets },
})

/** A mutant for each property of the consumer group. */
export const groupMutants: readonly PropertyMutant[] = [
  {
    property: "removed-members-commit-nothing",
    system,
    wrong: "the group coordinator accepts anybody's offset in a transaction",
    config: smallConfig("exactly-once", { rebalances: 1 }),
    set: { "transactions.txnOffsetCommit": "anonymous" },
  },
  {
    property: "acknowledged-offsets-survive",
    system,
    wrong: "a deposed group coordinator responds based on its high watermark as a follower",
    config: smallConfig("commits-offsets", { leaderChanges: 1, rebalances: 1 }),
    set: { "transactions.waitingCommits": "answeredAsFollower" },
  },
  {
    property: "groups-skip-nothing",
    system,
    wrong: "a consumer commits its position while the application still processes the input",
    config: smallConfig("auto-commit", {}),
    set: { "transactions.autoCommit": "anyTime" },
  },
  {
    property: "processed-once",
    system,
    wrong: "a new owner does not wait for a pending offset",
    config: smallConfig("exactly-once", { rebalances: 1 }),
    set: { "transactions.pendingOffsets": "ignored" },
  },
  {
    property: "every-input-is-processed",
    system,
    wrong: "the application does not rewind after an abort",
    config: smallConfig("exactly-once", { applicationAborts: 1 }),
    set: { "transactions.afterAbort": "readsOn" },
  },
  {
    property: "groups-go-on",
    system,
    wrong: "the group coordinator does not verify the offsets of transactions",
    config: smallConfig("exactly-once", { lateRequests: 1 }, { producers: [{ protocol: "KIP-98" }] }),
    set: { "transactions.verification": "recordsOnly" },
  },
]
