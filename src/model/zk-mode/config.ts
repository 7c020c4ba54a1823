import { z } from "zod"
import { brokerProcess, clientProcess, kafkaConfig, mistakesInTopics, shutdownOrder } from "../broker/index.ts"
import { mistakesInSites, sitesConfig } from "../network/sites.ts"
import { lateConfig } from "../network/timing.ts"
import { upTo } from "../up-to.ts"
import { checkGroups, serverProcess, zooKeeperBehaviour } from "../zookeeper/index.ts"

export const most = (standard: number, about: string) =>
  z.number().int().min(0).max(100).default(standard).describe(about)

/** How often each fault and change can happen in one run. Healing has no budget. */
export const clusterBudgets = z.strictObject({
  serverCrashes: most(1, "A ZooKeeper server crashes"),
  serverDiskLosses: most(0, "A ZooKeeper server restarts with an empty disk"),
  serverTailLosses: most(0, "A ZooKeeper server restarts without its last transaction. Only with `flush: afterAck`."),
  timeouts: most(0, "A ZooKeeper server leaves a leader that is only slow. Not with `grain: atomic`."),
  sessionExpiries: most(1, "The session of a running broker expires"),
  authenticationFailures: most(
    0,
    "ZooKeeper refuses the authentication of a running broker, which gives up its session. ZooKeeper keeps the session until it expires",
  ),
  failedLogCreations: most(
    0,
    "A broker whose session has expired cannot read the settings for the new log of a follower",
  ),
  failedRenewals: most(0, "The session of a running broker expires, and the broker fails to open a new one"),
  failedResignations: most(
    0,
    "The session of the controller expires while it sends requests, and it fails to close a connection. Only with `kafka.interruptedResignation: barsBroker`",
  ),
  failedEvents: most(0, "An unexpected error ends an event of the controller, which goes on with the next event"),
  cuts: most(2, "The link between two processes breaks in one direction"),
  brokerCrashes: most(2, "A broker crashes"),
  controlledShutdowns: most(0, "A broker shuts down in an orderly way, after it has given up its leaderships"),
  lostTails: most(0, "A broker restarts without the last record of each log"),
  interruptedLoads: most(0, "A broker crashes while it loads its logs after a controlled shutdown"),
  lostDisks: most(0, "A broker restarts with empty disks"),
  diskFailures: most(
    0,
    "A disk with one replica of a running broker fails. It works again after a restart of the broker.",
  ),
  slowFollowers: most(1, "A leader removes a follower from the ISR that is only slow"),
  controllerMoves: most(1, "An operator deletes /controller, so that another controller is elected"),
  secondBrokers: most(0, "A second process starts with the id of a registered broker"),
  records: most(4, "A client produces a record"),
  retentions: most(0, "A replica deletes its oldest record by retention"),
  recordDeletions: most(0, "An administrator deletes the records of a partition up to its high watermark"),
  offsetLookups: most(0, "A consumer looks up the latest offset of a partition"),
  topicsCreated: most(1, "A topic is created"),
  missingTopicsCreated: most(
    0,
    "A client asks for a topic that does not exist, such as one that was deleted, which creates it. Only with `kafka.autoCreateTopics: on`.",
  ),
  topicsDeleted: most(1, "A topic is deleted"),
  topicsExpanded: most(0, "Partitions are added to a topic"),
  configsAltered: most(1, "min.insync.replicas of a topic is changed"),
  preferredElections: most(1, "A partition is given back to its preferred leader"),
  uncleanElections: most(
    0,
    "An administrator makes any live replica the leader of a partition that has none. The records that it lacks are lost.",
  ),
  reassignments: most(0, "A reassignment of one partition is started or cancelled"),
  stopReplicasResent: most(
    0,
    "A StopReplica request of a reassignment is sent twice, and the first copy is handled late",
  ),
  brokersAdded: most(0, "A spare broker is added"),
  brokersRemoved: most(0, "A broker is removed for good"),
})

const optional = (about: string) => z.int().min(0).max(100).optional().describe(about)

/** The same, with rare faults that only this model has. They happen only where a scenario names them. */
const budgets = clusterBudgets.extend({
  failedIsrWrites: optional("The controller cannot store an ISR, and answers the leader with an unexpected error"),
  failedReassignments: optional(
    "An unexpected error stops the controller after it has stored the start of a reassignment",
  ),
  slowLogCreations: optional("A broker reads the settings for a new log, and creates the log in a later step"),
})

/** Budgets that allow no fault and no change. */
export const noBudgets: Readonly<Record<string, 0>> = Object.fromEntries(
  Object.keys(clusterBudgets.shape).map((name) => [name, 0 as const]),
)

/** Where runs begin. */
export const start = z
  .enum(["restarted", "settled", "returning", "cold"])
  .default("restarted")
  .describe(
    "The state at the start of a run. `restarted`: a cluster at rest in which broker 1 has started last, so it leads no partition before a preferred election. `settled`: a cluster at rest whose brokers have started together. `returning`: a cluster at rest without broker 1, which has just been started. `cold`: all processes have just been started.",
  )

/** What a cut link does to the messages on it. */
export const inFlight = z
  .enum(["kept", "dropped", "either"])
  .default("either")
  .describe(
    "What happens to the messages on a link that breaks. `kept`: they arrive once the link works again. `dropped`: they are lost. `either`: both can happen.",
  )

/** The brokers and clients of a configuration, by name. */
export const processesOf = ({
  brokers,
  spareBrokers,
  clients,
}: Readonly<Record<"brokers" | "spareBrokers" | "clients", number>>): readonly string[] => [
  ...upTo(brokers + spareBrokers).map(brokerProcess),
  ...upTo(clients).map(clientProcess),
]

/** Configuration of the model `cluster`. */
export const clusterConfig = z
  .strictObject({
    zookeeper: z
      .strictObject({
        servers: z.number().int().min(1).max(7).default(3).describe("Servers of the ensemble"),
        ...zooKeeperBehaviour.unwrap().shape,
      })
      .prefault({})
      .describe("The ZooKeeper ensemble: its size and behaviour"),
    kafka: kafkaConfig.prefault({}).describe("Brokers, topics and clients: their number and behaviour"),
    start,
    inFlight,
    prompt: z
      .array(z.enum(["clients", "zookeeper", "control", "fromController", "fetches", "fetchResponses", "checkpoints"]))
      .default([])
      .describe(
        "Messages that are handled in the same step in which they are sent, if the link works, instead of at any later time. This leaves far fewer states to search, but some orders of events cannot occur. `clients`: between clients and brokers. `zookeeper`: between brokers and ZooKeeper. `control`: between brokers and the controller. `fromController`: only the controller's own requests. `fetches`: between followers and leaders. `fetchResponses`: the same without the fetch requests, so that a fetch is one step. `checkpoints`: high watermarks are written to disk in the step that changes them. A message that would repeat a state, such as a retry that is refused again and again, is left on its way.",
      ),
    late: lateConfig,
    sites: sitesConfig,
    shutdowns: shutdownOrder,
    budgets: budgets.prefault({}).describe("How often each fault and change can happen in one run"),
  })
  .superRefine(({ kafka, zookeeper, sites }, context) => {
    const servers = upTo(zookeeper.servers + zookeeper.observers).map(serverProcess)
    for (const mistake of mistakesInSites(sites, [...servers, ...processesOf(kafka)]))
      context.addIssue({ code: "custom", ...mistake })
    checkGroups(zookeeper, zookeeper.servers, context)
    for (const { path, message } of mistakesInTopics(kafka))
      context.addIssue({ code: "custom", path: ["kafka", "topics", ...path], message })
  })

export type ClusterConfig = z.output<typeof clusterConfig>
