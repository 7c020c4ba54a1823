import * as z from "zod"
import { findKafkaErrors, inFlight, listProcessNames, sharedBudgets, start } from "../broker/cluster-config.ts"
import { shutdownOrder } from "../broker/index.ts"
import { withTopicElections } from "../broker/topic-elections.ts"
import { budgetSchema, optionalBudget } from "../budgets.ts"
import { findRackErrors, withRackSites } from "../network/racks.ts"
import { findSiteErrors, sitesConfig } from "../network/sites.ts"
import { lateConfig } from "../network/timing.ts"
import { votersMax } from "../sizes.ts"
import {
  aboutPrompt,
  budgetsOfTransactions,
  transactionsWithZooKeeper,
  validateTransactionConfig,
  withTransactionBudgets,
} from "../transactions/replicated/config.ts"
import { upTo } from "../up-to.ts"
import { checkGroups, serverProcess, zooKeeperBehaviour } from "../zookeeper/index.ts"
import { kafkaConfig } from "./kafka.ts"

/** The shared budgets, and those of ZooKeeper and of the controller that it elects. */
const clusterBudgets = sharedBudgets.extend({
  serverCrashes: budgetSchema(1, "A ZooKeeper server crashes"),
  serverDiskLosses: budgetSchema(0, "A ZooKeeper server restarts with an empty disk"),
  serverTailLosses: budgetSchema(0, "A ZooKeeper server restarts without its last transaction.", {
    onlyWith: { flush: "afterAck" },
  }),
  timeouts: budgetSchema(0, "A ZooKeeper server leaves a leader that is only slow.", { notWith: { grain: "atomic" } }),
  authenticationFailures: budgetSchema(
    0,
    "ZooKeeper rejects the authentication of a running broker, which abandons its session. ZooKeeper keeps the session until it expires",
  ),
  failedLogCreations: budgetSchema(
    0,
    "A broker whose session has expired cannot read the settings for the new log of a follower",
  ),
  failedRenewals: budgetSchema(0, "The session of a running broker expires, and the broker fails to open a new one"),
  failedResignations: budgetSchema(
    0,
    "The session of the controller expires while it sends requests, and it fails to close a connection.",
    { onlyWith: { "kafka.interruptedResignation": "barsBroker" } },
  ),
  failedEvents: budgetSchema(
    0,
    "An unexpected error interrupts a controller event, and the controller continues with the next event",
  ),
  interruptedLoads: budgetSchema(0, "A broker crashes while it loads its logs after a controlled shutdown"),
  controllerMoves: budgetSchema(1, "An operator deletes /controller, so that another controller is elected"),
  secondBrokers: budgetSchema(
    0,
    "A second process starts with the id of a broker. It gets the id if the session of the first process has expired. The first process keeps serving its clients",
  ),
  stopReplicasResent: budgetSchema(
    0,
    "A StopReplica request of a reassignment is sent twice, and the first copy is handled late",
  ),
})

/** All budgets: those of `clusterBudgets`, and rare faults that happen only where a scenario names them. */
const budgets = clusterBudgets.extend({
  failedIsrWrites: optionalBudget("The controller cannot store an ISR, and returns an unexpected error to the leader"),
  failedReassignments: optionalBudget(
    "An unexpected error stops the controller after it has stored the start of a reassignment",
  ),
  slowLogCreations: optionalBudget("A broker reads the settings for a new log, and creates the log in a later step"),
  ...budgetsOfTransactions,
})

/** Budgets that allow no fault and no change. */
export const noBudgets: Readonly<Record<string, 0>> = Object.fromEntries(
  Object.keys(clusterBudgets.shape).map((name) => [name, 0 as const]),
)

/** Configuration of the model `cluster`. */
export const clusterConfig = z
  .strictObject({
    zookeeper: z
      .strictObject({
        servers: z.number().int().min(1).max(votersMax).default(3).describe("The number of servers in the ensemble"),
        ...zooKeeperBehaviour.unwrap().shape,
      })
      .prefault({})
      .describe("The ZooKeeper ensemble: its size and behaviour"),
    kafka: kafkaConfig.prefault({}).describe("Brokers, topics and clients: their number and behaviour"),
    transactions: transactionsWithZooKeeper,
    start,
    inFlight,
    prompt: z
      .array(
        z.enum([
          "clients",
          "zookeeper",
          "control",
          "fromController",
          "fetches",
          "fetchResponses",
          "checkpoints",
          "answers",
          "verification",
        ]),
      )
      .default([])
      .describe(
        "Messages that are handled in the same step in which they are sent, if the link works, instead of at any later time. This leaves far fewer states to search, but some interleavings cannot occur. `clients`: between clients and brokers. `zookeeper`: between brokers and ZooKeeper. `control`: between brokers and the controller. `fromController`: only the controller's own requests. `fetches`: between followers and leaders. `fetchResponses`: the same without the fetch requests, so that a fetch is one step. `checkpoints`: high watermarks are written to disk in the step that changes them. A message that would repeat a state, such as a retry that is rejected again and again, stays in flight. " +
          aboutPrompt,
      ),
    late: lateConfig,
    sites: sitesConfig,
    shutdowns: shutdownOrder,
    budgets: budgets.prefault({}).describe("How often each fault and change can happen in one run"),
  })
  .overwrite((config) =>
    withRackSites(config, [
      ["broker", config.kafka.racks],
      ["zk", config.zookeeper.racks],
    ]),
  )
  .superRefine((config, context) => {
    const { kafka, zookeeper, sites } = config
    const servers = upTo(zookeeper.servers + zookeeper.observers).map(serverProcess)
    for (const issue of findSiteErrors(sites, [...servers, ...listProcessNames(kafka)]))
      context.addIssue({ code: "custom", ...issue })
    for (const issue of findRackErrors("zookeeper", zookeeper.racks, ["server", upTo(servers.length)]))
      context.addIssue({ code: "custom", ...issue })
    checkGroups(zookeeper, zookeeper.servers, context)
    for (const issue of findKafkaErrors(kafka)) context.addIssue({ code: "custom", ...issue })
    for (const issue of validateTransactionConfig(config)) context.addIssue({ code: "custom", ...issue })
  })
  .overwrite(withTopicElections)
  .overwrite(withTransactionBudgets)

/** The configuration of a Kafka cluster in ZooKeeper mode, with defaults applied. */
export type ClusterConfig = z.output<typeof clusterConfig>
