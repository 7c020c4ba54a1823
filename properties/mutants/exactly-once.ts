import { promptInExactlyOnce } from "../../src/model/groups/exactly-once/config.ts"
import type { Config, WrongModel } from "./mutant.ts"

const system = "exactly-once"

/** Only these budgets beside one record, and everything prompt. */
const small = (consumers: Config, budgets: Config, partitions = 1): Config => ({
  kafka: { topics: { orders: { partitions } } },
  consumers,
  prompt: Object.keys(promptInExactlyOnce),
  budgets: { records: 1, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 0, ...budgets },
})

const modern = { protocol: "consumer", listener: true }

export const exactlyOnceWrongModels: readonly WrongModel[] = [
  {
    property: "one-output-per-input",
    system,
    wrong: "OffsetFetch ignores pending offsets",
    config: small({ a: {}, b: {} }, { slowPolls: 1 }),
    set: { "transactions.pendingOffsets": "ignored" },
  },
  {
    property: "one-output-per-input",
    system,
    wrong: "the group accepts the TxnOffsetCommit of a removed member",
    config: small({ a: modern, b: modern }, { slowPolls: 1 }),
    set: { "group.commitCheck": "none" },
  },
  {
    property: "one-output-per-input",
    system,
    wrong: "the group does not check the generation in TxnOffsetCommit",
    config: small({ a: { instanceId: "s" }, b: { starts: "later" } }, { consumerStarts: 1, slowPolls: 1 }, 2),
    set: { "group.commitCheck": "anyGeneration" },
  },
  {
    property: "offsets-follow-outputs",
    system,
    wrong: "a producer commits its offset although it has rejected the output",
    config: { ...small({ a: {} }, { failedSends: 1 }), prompt: ["log", "polls", "markers"] },
    set: { "transactions.refusedRecord": "ignored" },
  },
  {
    property: "every-input-gets-an-output",
    system,
    wrong: "the application does not rewind after an abort",
    config: small({ a: {} }, { applicationAborts: 1 }),
    set: { "transactions.afterAbort": "readsOn" },
  },
]
