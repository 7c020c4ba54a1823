import * as z from "zod"
import { choice } from "../../choice.ts"

const count = z.int().min(1).max(6).default(2)

/** The bounds of the published specification of transactions, and its choices. The first value of each choice is the right one. */
export const publishedTxnConfig = z
  .strictObject({
    brokers: count.describe("The number of brokers, with ids 1, 2, … Broker 1 is the first coordinator (Brokers)."),
    clients: count.describe("The number of producers. All have the same transactional id (Clients)."),
    maxElections: z
      .int()
      .min(0)
      .max(9)
      .default(1)
      .describe("How often another broker can become the coordinator (MaxTxnLogLeaderElections)."),
    producerEpoch: choice(
      { raised: "current", reused: "wrong" },
      "Which epoch a producer gets when another one had its transactional id. `raised`: the next one. `reused`: the same one, which is wrong.",
    ),
    coordinatorEpoch: choice(
      { raised: "current", reused: "wrong" },
      "Which epoch a new coordinator gets. `raised`: the next one. `reused`: that of the old coordinator, which is wrong.",
    ),
    preparedAbort: choice(
      { awaited: "current", ignored: "wrong" },
      "Whether a new producer must wait until a prepared abort is complete. `ignored` is wrong, because a transaction cannot go from PrepareAbort to Empty.",
    ),
  })
  .readonly()

export type TxnConfig = z.output<typeof publishedTxnConfig>
