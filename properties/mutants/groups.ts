import type { Config, WrongModel } from "./mutant.ts"

const system = "transactions"

/** An application of two instances with transactional ids of their own, and one input. */
const small = (application: string, budgets: Config, more: Config = {}): Config => ({
  kafka: { partitions: 1 },
  transactions: { producers: [{ transactionalId: "a" }, { transactionalId: "b" }], application, inputs: 1, ...more },
  prompt: ["answers", "coordinator", "verification"],
  budgets: { transactionsBegun: 0, producerStarts: 0, coordinatorChanges: 0, ...budgets },
})

/** A mutant for each property of the consumer group. */
export const groupWrongModels: readonly WrongModel[] = [
  {
    property: "removed-members-commit-nothing",
    system,
    wrong: "the group coordinator accepts anybody's offset in a transaction",
    config: small("exactly-once", { rebalances: 1 }),
    set: { "transactions.txnOffsetCommit": "anonymous" },
  },
  {
    property: "acknowledged-offsets-survive",
    system,
    wrong: "a deposed group coordinator responds based on its high watermark as a follower",
    config: small("commits-offsets", { leaderChanges: 1, rebalances: 1 }),
    set: { "transactions.waitingCommits": "answeredAsFollower" },
  },
  {
    property: "groups-skip-nothing",
    system,
    wrong: "a consumer commits its position while the application still processes the input",
    config: small("auto-commit", {}),
    set: { "transactions.autoCommit": "anyTime" },
  },
  {
    property: "processed-once",
    system,
    wrong: "a new owner does not wait for a pending offset",
    config: small("exactly-once", { rebalances: 1 }),
    set: { "transactions.pendingOffsets": "ignored" },
  },
  {
    property: "every-input-is-processed",
    system,
    wrong: "the application does not rewind after an abort",
    config: small("exactly-once", { applicationAborts: 1 }),
    set: { "transactions.afterAbort": "readsOn" },
  },
  {
    property: "groups-go-on",
    system,
    wrong: "the group coordinator does not verify the offsets of transactions",
    config: small("exactly-once", { lateRequests: 1 }, { producers: [{ protocol: "KIP-98" }] }),
    set: { "transactions.verification": "recordsOnly" },
  },
]
