import { promptInExactlyOnce } from "../../src/model/groups/exactly-once/config.ts"
import type { MutantConfig, PropertyMutant } from "./mutant.ts"

const system = "exactly-once"

/** Only these budgets beside one record, and everything prompt. */
const smallConfig = (consumers: MutantConfig, budgets: MutantConfig, partitions = 1): MutantConfig => ({
  kafka: { topics: { orders: { partitions } } },
  consumers,
  prompt: Object.keys(promptInExactlyOnce),
  budgets: { records: 1, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 0, ...budgets },
})

const kip848Consumer = { protocol: "consumer", listener: true }

export const exactlyOnceMutants: readonly PropertyMutant[] = [
  {
    property: "one-output-per-input",
    system,
    wrong: "OffsetFetch ignores pending offsets",
    config: smallConfig({ a: {}, b: {} }, { slowPolls: 1 }),
    set: { "transactions.pendingOffsets": "ignored" },
  },
  {
    property: "one-output-per-input",
    system,
    wrong: "the group accepts the TxnOffsetCommit of a removed member",
    config: smallConfig({ a: kip848Consumer, b: kip848Consumer }, { slowPolls: 1 }),
    set: { "group.commitCheck": "none" },
  },
  {
    property: "one-output-per-input",
    system,
    wrong: "the group does not check the generation in TxnOffsetCommit",
    config: smallConfig({ a: { instanceId: "s" }, b: { starts: "later" } }, { consumerStarts: 1, slowPolls: 1 }, 2),
    set: { "group.commitCheck": "anyGeneration" },
  },
  {
    property: "offsets-follow-outputs",
    system,
    wrong: "a producer commits its offset although it has rejected the output",
    config: { ...smallConfig({ a: {} }, { failedSends: 1 }), prompt: ["log", "polls", "markers"] },
    set: { "transactions.refusedRecord": "ignored" },
  },
  {
    property: "every-input-gets-an-output",
    system,
    wrong: "the application does not rewind after an abort",
    config: smallConfig({ a: {} }, { applicationAborts: 1 }),
    set: { "transactions.afterAbort": "readsOn" },
  },
]
