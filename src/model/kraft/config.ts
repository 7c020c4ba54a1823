import { z } from "zod"
import { kafkaConfig, mistakesInTopics, shutdownOrder } from "../broker/index.ts"
import { mistakesInSites, sitesConfig } from "../network/sites.ts"
import { lateConfig } from "../network/timing.ts"
import { upTo } from "../up-to.ts"
import { clusterBudgets, inFlight, most, processesOf, start } from "../zk-mode/config.ts"
import { kraftBehaviour } from "./behaviour.ts"
import { controllerName } from "./quorum/voters.ts"

const rare = (about: string) => z.int().min(0).max(100).default(0).describe(about)

/** How often each fault and change can happen in one run. Healing has no budget. */
const budgets = clusterBudgets
  .omit({
    serverCrashes: true,
    serverDiskLosses: true,
    serverTailLosses: true,
    timeouts: true,
    controllerMoves: true,
    secondBrokers: true,
    interruptedLoads: true,
    stopReplicasResent: true,
  })
  .extend({
    controllerFailovers: z
      .int()
      .min(0)
      .max(100)
      .default(1)
      .describe(
        "Another controller takes over, and some records that were not committed may be lost. Only with `grain: log`.",
      ),
    controllerCrashes: most(1, "A controller crashes. Not with `grain: log`."),
    lateAnswers: most(
      0,
      "The answer to a fetch between controllers has records that are newer than it. Not with `grain: log`.",
    ),
    controllerTailLosses: most(
      1,
      "A controller restarts without what it had not written to disk. Only with `grain: voters`.",
    ),
    controllerDiskLosses: rare("A controller restarts with a new, empty disk. Only with `grain: voters`."),
    failedReplays: rare("A standby controller fails to apply a committed record. Only with `grain: voters`."),
    snapshotsDeleted: rare(
      "Something deletes the snapshot of a stopped controller. An operator restores it later. Only with `grain: voters`.",
    ),
    controllerStops: most(0, "A leader of the quorum resigns in an orderly way. Not with `grain: log`."),
    removalTimeouts: most(
      0,
      "The request to remove a voter times out before that is committed. Only with `grain: voters`.",
    ),
    voterChanges: most(1, "A controller joins or leaves the voters. Only with `grain: voters`."),
    electionTimeouts: most(
      1,
      "A controller gives up waiting for its leader, which is only slow. Not with `grain: log`.",
    ),
    replicasRemoved: rare("An administrator gives a partition one replica less"),
    lateFencings: rare("A broker registers again after its session has ended, and before the controller has fenced it"),
    registrationsRepeated: rare(
      "A running broker registers again, as after an upgrade of the cluster's metadata version",
    ),
    snapshotsLoaded: rare("A broker that is far behind loads a snapshot of the metadata instead of the records"),
  })

/** The settings of brokers and clients that mean the same with ZooKeeper and with KRaft. */
const brokersAndClients = kafkaConfig.pick({
  brokers: true,
  spareBrokers: true,
  clients: true,
  topics: true,
  producer: true,
  acks: true,
  produceRequests: true,
  pipelining: true,
  consumer: true,
  consumerReplica: true,
  remembersAcks1: true,
  profile: true,
  truncation: true,
  becomeFollower: true,
  divergingFetch: true,
  divergingResponse: true,
  lateTruncation: true,
  fetchResponseEpoch: true,
  epochStart: true,
  emptyEpochs: true,
  highWatermark: true,
  highWatermarkBelowMinIsr: true,
  followerPositions: true,
  isrExpansion: true,
  minInsyncReplicasCheck: true,
  minInsyncReplicasLimit: true,
  ineligibleReplicas: true,
  highWatermarkOnIsrChange: true,
  retention: true,
  flushesEveryRecord: true,
  segmentFlush: true,
  epochRecovery: true,
  outOfRange: true,
  highWatermarkBelowLogStart: true,
  uncleanElection: true,
  replicaAssignment: true,
  autoCreateTopics: true,
  removedReplicaFetch: true,
  removedIsrMember: true,
  consumerReads: true,
  consumerValidation: true,
  unknownFollower: true,
  preferredFollowers: true,
  offsetReset: true,
  latestOffset: true,
  metadataEpoch: true,
  metadataRecovery: true,
  unavailableLeader: true,
  epochBump: true,
  producerState: true,
  duplicateSequence: true,
})

/** Configuration of the model `kraft`. */
export const kraftClusterConfig = z
  .strictObject({
    kraft: kraftBehaviour.prefault({}).describe("The controllers: their behaviour"),
    kafka: brokersAndClients.prefault({}).describe("Brokers, topics and clients: their number and behaviour"),
    start,
    inFlight,
    cutLinks: z
      .enum(["heal", "stay"])
      .default("heal")
      .describe(
        "Whether cut links carry messages again once faults have stopped. Promises about recovery are judged after that.",
      ),
    prompt: z
      .array(z.enum(["clients", "metadata", "control", "elections", "fetches", "fetchResponses", "checkpoints"]))
      .default([])
      .describe(
        "What is handled in the same step in which it becomes possible, if the link works, instead of at any later time. This leaves far fewer states to search, but some orders of events cannot occur. `clients`: messages between clients and brokers. `metadata`: the controller commits, and brokers read new metadata and send heartbeats. `control`: the controller also answers leaders at once. `elections`: votes between controllers, and news of their leader. `fetches`: messages between followers and leaders. `fetchResponses`: the same without the fetch requests, so that a fetch is one step. `checkpoints`: high watermarks are written to disk in the step that changes them.",
      ),
    late: lateConfig,
    sites: sitesConfig,
    shutdowns: shutdownOrder,
    budgets: budgets.prefault({}).describe("How often each fault and change can happen in one run"),
  })
  .superRefine(({ kafka, kraft, sites }, context) => {
    const voters = upTo(kraft.controllers).map(controllerName)
    const controllers = ["controller", ...(kraft.grain === "log" ? [] : voters)]
    for (const mistake of mistakesInSites(sites, [...processesOf(kafka), ...controllers]))
      context.addIssue({ code: "custom", ...mistake })
    for (const { path, message } of mistakesInTopics(kafka))
      context.addIssue({ code: "custom", path: ["kafka", "topics", ...path], message })
  })

export type KraftClusterConfig = z.output<typeof kraftClusterConfig>

/** Budgets that allow no fault and no change. */
export const noKraftBudgets: Readonly<Record<string, 0>> = Object.fromEntries(
  Object.keys(budgets.shape).map((name) => [name, 0 as const]),
)
