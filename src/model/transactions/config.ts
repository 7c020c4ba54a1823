import * as z from "zod"
import { countSchema } from "../broker/topics-config.ts"
import { choice } from "../choice.ts"
import { coordinatorChoices } from "./behaviour/coordinator.ts"
import { fixChoices } from "./behaviour/fixes.ts"
import { groupChoices } from "./behaviour/group.ts"
import { partitionChoices } from "./behaviour/partitions.ts"
import { versionChangeChoices } from "./behaviour/version-changes.ts"

/** Kafka's producer epoch is a signed 16-bit number. */
export const producerEpochMax = 32767

export const producersMax = 4

const transactionalId = z
  .string()
  .regex(/^[\w .:/@+=-]{1,249}$/, "a name of letters, digits, spaces and the signs _ . : / @ + = -")
  .refine((name) => !(name in {}), "a name that is not reserved in JavaScript")

const producer = z.strictObject({
  transactionalId: transactionalId.optional().describe("Its own transactional.id, if that differs from the others"),
  protocol: z
    .enum(["KIP-890", "KIP-98"])
    .default("KIP-890")
    .describe(
      "The newest protocol that the client knows. `KIP-890`: the Java client since 4.0. `KIP-98`: older clients. A producer uses KIP-890 only if the cluster's `version` is that too.",
    ),
})

/** The section `transactions` of a configuration. */
export const transactionsSection = z.strictObject({
  transactionalId: transactionalId.default("app").describe("transactional.id of the producers"),
  producers: z
    .array(producer)
    .min(1)
    .max(producersMax)
    .default([{ protocol: "KIP-890" }, { protocol: "KIP-890" }])
    .describe(
      "The transactional producers, numbered from 1. The first one of each id runs from the start. The others are its successors: `budgets.producerStarts` starts them in their order, while the earlier ones may still run.",
    ),
  recordsPerTransaction: countSchema(
    1,
    3,
    2,
    "The maximum number of records that one transaction writes, each to any partition",
  ),
  isolationLevel: choice(
    { read_committed: "setting", read_uncommitted: "setting" },
    "What consumers read (isolation.level). `read_committed`: the records of committed transactions, up to the last stable offset. `read_uncommitted`, Kafka's default: all records up to the high watermark.",
  ),
  maxEpoch: countSchema(
    2,
    producerEpochMax,
    producerEpochMax,
    "The largest producer epoch. A producer gets a new producer id instead of that epoch. Set it to 2 or 3 to reach that in a run.",
  ),
  ...coordinatorChoices,
  ...partitionChoices,
  ...groupChoices,
  ...fixChoices,
})

/** The section `transactions` in a cluster without ZooKeeper, whose `transaction.version` can change. */
export const transactionsWithVersions = transactionsSection.extend(versionChangeChoices)

export type TransactionRules = z.output<typeof transactionsSection> & Partial<z.output<typeof transactionsWithVersions>>

/** Only a cluster without ZooKeeper has this budget. */
export const aboutVersionChanges = "An administrator raises or lowers transaction.version"

/** Only a cluster with replicas has this setting. */
export const isInteractive = (rules: TransactionRules & { readonly interactive?: boolean | undefined }): boolean =>
  rules.interactive === true

/** What each budget of transactions limits, and its default in the model `transactions`. */
export const transactionBudgets = {
  transactionsBegun: [2, "An application begins a transaction"],
  producerStarts: [1, "The next producer of a transactional id starts"],
  producerCrashes: [0, "A transactional producer dies"],
  lateRequests: [0, "A transactional producer sends a request again. The duplicate can arrive at any later time."],
  lateMarkers: [0, "A coordinator sends a marker again. The duplicate can arrive at any later time."],
  failedSends: [0, "A producer rejects a record, or gives up on one that may still arrive"],
  transactionTimeouts: [0, "The coordinator aborts a transaction whose producer is only slow"],
  stateWriteTimeouts: [0, "The coordinator times out waiting for a write to its log, which stays there"],
  idExpiries: [0, "The coordinator deletes a transactional id that has no open transaction"],
  rebalances: [0, "The group assigns the input partition to another consumer, while its owner may only be slow"],
  applicationAborts: [0, "An application aborts the transaction for an input, or one that it has left open"],
  reads: [0, "A consumer reads a partition from its start"],
} as const satisfies Readonly<Record<string, readonly [standard: number, about: string]>>
