import * as z from "zod"
import { choice } from "../../choice.ts"

const limit = (about: string) => z.int().min(0).max(9).default(0).describe(about)
const count = z.int().min(1).max(6)

/** The bounds of the published specification of KIP-966, and its choices. The first value of each choice is the right one. */
export const kip966Config = z
  .strictObject({
    brokers: count
      .default(2)
      .describe("The number of brokers, with ids 1, 2, … Broker 1 leads at first (BrokerCount)."),
    replicas: count
      .optional()
      .describe(
        "How many brokers have a replica at first (InitReplicationFactor). All brokers if left out. With fewer, a reassignment can add a replica.",
      ),
    values: z.int().min(1).max(3).default(1).describe("How many different values producers can write (Values)."),
    minIsr: count.default(1).describe("How many replicas must be in sync to commit a record (MinISR)."),
    initialIsr: count
      .default(2)
      .describe(
        "How many replicas are in the ISR at first. The others are fenced, and have old metadata (InitIsrSize).",
      ),
    noDataLossShutdownLimit: limit("How often a broker can stop without losing records (NoDataLossShutdownLimit)."),
    dataLossShutdownLimit: limit("How often a broker can stop and lose its whole log (DataLossShutdownLimit)."),
    fenceBrokerLimit: limit("How often the controller can fence a running broker (FenceBrokerLimit)."),
    leaderShrinkIsrLimit: limit("How often a leader can remove slow followers from the ISR (LeaderShrinkIsrLimit)."),
    reassignmentLimit: limit("How often the partition can be reassigned (ReassignmentLimit)."),
    highWatermark: choice(
      { minIsr: "current", anyIsr: "wrong" },
      "When a leader can raise its high watermark. `minIsr`: only while its ISR has at least `minIsr` members. `anyIsr`: always, as before KIP-966, which is wrong.",
    ),
    pendingIsr: choice(
      { oldAndNew: "current", newOnly: "wrong" },
      "Which replicas must have a record while the leader waits for another ISR. `oldAndNew`: the members of both. `newOnly`: those that it has requested, which is wrong.",
    ),
    uncleanBrokers: choice(
      { removed: "current", kept: "wrong" },
      "What happens when a broker registers after an unclean stop. `removed`: it leaves the ISR and the ELR. `kept`: it stays, although it may have lost records, which is wrong.",
    ),
    brokerEpochs: choice(
      { checked: "current", ignored: "wrong" },
      "Whether the controller compares the broker epochs of new members of an ISR. `ignored` is wrong, because a member may have restarted and lost its log since its last fetch.",
    ),
    divergence: choice(
      { checked: "current", ignored: "wrong" },
      "Whether a leader compares the last epoch of a follower with its own log. `ignored` is wrong, because the follower then keeps records that the leader lacks.",
    ),
    metadataRecords: choice(
      { all: "current", last: "wrong" },
      "What a broker adds to its metadata log when it reads several records at once. `all`: each of them. `last`: only the last one, which is wrong.",
    ),
    lastKnownElr: choice(
      { all: "current", latest: "wrong" },
      "Which former members of the ELR the controller remembers. `all`: each of them, until the ISR is large enough. `latest`: only those that left in the last change, which is wrong.",
    ),
  })
  .refine(({ brokers, replicas = brokers }) => replicas <= brokers, {
    path: ["replicas"],
    message: "expected at most as many replicas as `brokers`",
  })
  .refine(({ brokers, replicas = brokers, initialIsr }) => initialIsr <= replicas, {
    path: ["initialIsr"],
    message: "expected at most as many members as there are replicas",
  })
  .refine(({ minIsr, initialIsr }) => minIsr <= initialIsr, {
    path: ["minIsr"],
    message: "expected at most `initialIsr`",
  })
  .readonly()

export type Kip966Config = z.output<typeof kip966Config>
