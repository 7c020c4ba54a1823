import * as z from "zod"
import { findKafkaErrors, inFlight, listProcessNames, sharedBudgets, start } from "../broker/cluster-config.ts"
import { autoLeaderRebalance } from "../broker/config.ts"
import { brokersAndClients, listBrokerIds, shutdownOrder } from "../broker/index.ts"
import { withTopicElections } from "../broker/topic-elections.ts"
import { budgetSchema, optionalBudget } from "../budgets.ts"
import { findRackErrors, withRackSites } from "../network/racks.ts"
import { findSiteErrors, sitesConfig } from "../network/sites.ts"
import { lateConfig } from "../network/timing.ts"
import {
  aboutPrompt,
  budgetsOfTransactionsWithKraft,
  transactionsWithKraft,
  validateTransactionConfig,
  withTransactionBudgets,
} from "../transactions/replicated/config.ts"
import { upTo } from "../up-to.ts"
import { kraftBehaviour } from "./behaviour.ts"
import { controllerName } from "./quorum/voters.ts"

const ofZooKeeperMode = budgetSchema(0, "No effect: only the model `cluster` has this fault")

/** The shared budgets, and those of the controllers and their metadata log. */
const budgets = sharedBudgets.extend({
  controllerFailovers: budgetSchema(
    1,
    "Another controller takes over, and some records that were not committed may be lost.",
    { onlyWith: { grain: "log" } },
  ),
  controllerCrashes: budgetSchema(1, "A controller crashes.", { notWith: { grain: "log" } }),
  lateAnswers: budgetSchema(
    0,
    "A response between controllers is late: that to a fetch has newer records, or that of a voter arrives after its removal.",
    { notWith: { grain: "log" } },
  ),
  controllerTailLosses: budgetSchema(1, "A controller restarts without what it had not written to disk.", {
    onlyWith: { grain: "voters" },
  }),
  controllerDiskLosses: budgetSchema(0, "A controller restarts with a new, empty disk.", {
    onlyWith: { grain: "voters" },
  }),
  failedReplays: budgetSchema(0, "A standby controller fails to apply a committed record.", {
    onlyWith: { grain: "voters" },
  }),
  snapshotsDeleted: budgetSchema(
    0,
    "Something deletes the snapshot of a stopped controller. An operator restores it later.",
    { onlyWith: { grain: "voters" } },
  ),
  controllerStops: budgetSchema(0, "A quorum leader resigns in a controlled shutdown.", { notWith: { grain: "log" } }),
  removalTimeouts: budgetSchema(0, "The request to remove a voter times out before that is committed.", {
    onlyWith: { grain: "voters" },
  }),
  voterChanges: budgetSchema(1, "A controller joins or leaves the voters.", { onlyWith: { grain: "voters" } }),
  electionTimeouts: budgetSchema(1, "A controller times out waiting for its leader, which is only slow.", {
    notWith: { grain: "log" },
  }),
  replicasRemoved: budgetSchema(0, "An administrator removes one replica from a partition"),
  freeReassignments: optionalBudget(
    "An administrator reassigns a partition to any replicas, in any order. This leaves far more states to search than `reassignments`",
  ),
  lateFencings: budgetSchema(
    0,
    "A broker registers again after its session has ended, and before the controller has fenced it",
  ),
  registrationsRepeated: budgetSchema(
    0,
    "A running broker registers again, as after an upgrade of the cluster's metadata version",
  ),
  snapshotsLoaded: budgetSchema(
    0,
    "A broker that is far behind loads a snapshot of the metadata instead of the records",
  ),
  memberChanges: optionalBudget(
    "A controller restarts with another list of static voters. Such a quorum has no `voterChanges`.",
    { onlyWith: { grain: "voters", voterIdentity: "number" } },
  ),
  secondBrokers: optionalBudget(
    "A second process starts with the id of a broker. It gets the id if the first process is fenced. The first process keeps serving its clients",
  ),
  ...budgetsOfTransactionsWithKraft,
  // Stored scenarios and traces have these keys, so they are still accepted.
  authenticationFailures: ofZooKeeperMode,
  failedLogCreations: ofZooKeeperMode,
  failedRenewals: ofZooKeeperMode,
  failedResignations: ofZooKeeperMode,
  failedEvents: ofZooKeeperMode,
})

/**
 * Configuration of the model `kraft`. Its `overwrite` steps derive keys from others: `combined` sets the grain, `staticQuorum`
 * sets the voters' identity, each rack becomes one of the `sites`, the topics' own unclean election setting replaces the
 * cluster's, and the budgets of transactions get their defaults.
 */
export const kraftClusterConfig = z
  .strictObject({
    kraft: kraftBehaviour.prefault({}).describe("The behaviour of the controllers"),
    kafka: brokersAndClients
      .extend({ autoLeaderRebalance })
      .prefault({})
      .describe("Brokers, topics and clients: their number and behaviour"),
    transactions: transactionsWithKraft,
    start,
    inFlight,
    cutLinks: z
      .enum(["heal", "stay"])
      .default("heal")
      .describe(
        "Whether network partitions heal once faults have stopped. Liveness properties are checked after that.",
      ),
    diskReports: z
      .enum(["withControl", "ownStep"])
      .default("withControl")
      .describe(
        "Whether `prompt: [control]` includes a broker's report of its new disk. With `ownStep`, other steps can overtake that report.",
      ),
    prompt: z
      .array(
        z.enum([
          "clients",
          "metadata",
          "control",
          "elections",
          "fetches",
          "fetchResponses",
          "checkpoints",
          "answers",
          "verification",
        ]),
      )
      .default([])
      .describe(
        "Which events happen as soon as they are possible, if the link works, instead of at any later time. This leaves far fewer states to search, but some interleavings cannot occur. `clients`: messages between clients and brokers. `metadata`: the controller commits, and brokers read new metadata and send heartbeats. `control`: the controller also responds to leaders immediately. `elections`: votes between controllers, and leader announcements. `fetches`: messages between followers and leaders. `fetchResponses`: the same without the fetch requests, so that a fetch is one step. `checkpoints`: high watermarks are written to disk in the step that changes them. " +
          aboutPrompt,
      ),
    late: lateConfig,
    sites: sitesConfig,
    shutdowns: shutdownOrder,
    budgets: budgets.prefault({}).describe("How often each fault and change can happen in one run"),
  })
  .overwrite((config) => {
    const { combined, staticQuorum } = config.kraft
    if (!combined && !staticQuorum) return config
    const grain = combined ? "voters" : config.kraft.grain
    const voterIdentity = staticQuorum ? "number" : config.kraft.voterIdentity
    return { ...config, kraft: { ...config.kraft, grain, voterIdentity } }
  })
  .overwrite((config) =>
    withRackSites(config, [
      ["broker", config.kafka.racks],
      [config.kraft.grain === "log" ? null : "controller", config.kraft.racks],
    ]),
  )
  .superRefine((config, context) => {
    const { kafka, kraft, sites } = config
    const voters = upTo(kraft.controllers).map(controllerName)
    const controllers = ["controller", ...(kraft.grain === "log" ? [] : voters)]
    for (const issue of findSiteErrors(sites, [...listProcessNames(kafka), ...controllers]))
      context.addIssue({ code: "custom", ...issue })
    const count = kraft.controllers + kraft.spareControllers
    const numbers = upTo(kraft.grain === "voters" ? count : kraft.controllers)
    for (const issue of findRackErrors("kraft", kraft.racks, ["controller", numbers]))
      context.addIssue({ code: "custom", ...issue })
    if (kraft.newMembers?.some((id) => id > count))
      context.addIssue({
        code: "custom",
        path: ["kraft", "newMembers"],
        message: `expected numbers up to ${count}, the sum of controllers and spareControllers`,
      })
    const brokers = listBrokerIds(kafka).initial
    for (const [index, [voter, broker]] of Object.entries(kraft.combined ?? {}).entries()) {
      const isFirst = Object.values(kraft.combined ?? {}).indexOf(broker) === index
      if (isFirst && brokers.includes(broker) && Number(voter) <= kraft.controllers) continue
      const message = `expected a controller up to ${kraft.controllers}, with a broker of its own (${brokers.join(", ")})`
      context.addIssue({ code: "custom", path: ["kraft", "combined", voter], message })
    }
    for (const issue of findKafkaErrors(kafka)) context.addIssue({ code: "custom", ...issue })
    for (const issue of validateTransactionConfig(config)) context.addIssue({ code: "custom", ...issue })
  })
  .overwrite(withTopicElections)
  .overwrite(withTransactionBudgets)

/** The configuration of a Kafka cluster in KRaft mode, with defaults applied. */
export type KraftClusterConfig = z.output<typeof kraftClusterConfig>

/** Budgets that allow no fault and no change. */
export const noKraftBudgets: Readonly<Record<string, 0>> = Object.fromEntries(
  Object.keys(budgets.shape)
    .filter((name) => !(name in budgetsOfTransactionsWithKraft))
    .map((name) => [name, 0 as const]),
)
