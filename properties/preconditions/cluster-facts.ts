import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"
import { type AllowedEvents, readAllowedEvents } from "./events.ts"
import { definePrecondition, type Precondition } from "./precondition.ts"

type Topic = AnyClusterConfig["kafka"]["topics"][string]

/** What preconditions read of a cluster. */
export interface ClusterFacts<Config extends AnyClusterConfig = AnyClusterConfig> extends AllowedEvents {
  readonly config: Config
  readonly kafka: Config["kafka"]
  /** The topics that exist at the start, or can be created. */
  readonly topics: readonly Topic[]
  /** Whether a record can be produced. */
  readonly isWritten: boolean
  /** Whether all brokers have joined, and the cluster has settled, before a run begins. */
  readonly startsAtRest: boolean
  /** Whether messages of all these kinds can take their time, so that the states in between can be seen. */
  isSlow(...kinds: readonly string[]): boolean
}

const voterBudgets = [
  "controllerTailLosses",
  "controllerDiskLosses",
  "failedReplays",
  "snapshotsDeleted",
  "removalTimeouts",
  "voterChanges",
  "memberChanges",
]

/** The budgets without an effect, at each level of detail. */
const idleBudgets = {
  log: ["controllerCrashes", "lateAnswers", "controllerStops", "electionTimeouts", ...voterBudgets],
  raft: ["controllerFailovers", ...voterBudgets],
  voters: ["controllerFailovers"],
  atomic: ["timeouts"],
  zab: [],
  server: [],
} as const

/** A fault of a combined node hits its other role too. */
function listFaultsOfNodes(config: AnyClusterConfig): Readonly<Record<string, string>> {
  if (!("kraft" in config && config.kraft.combined)) return {}
  const stops = ["brokerCrashes", "controlledShutdowns", "brokersRemoved", "diskFailures"]
  return {
    ...Object.fromEntries(stops.map((name) => [name, "controllerCrashes"])),
    controllerCrashes: "brokerCrashes",
    failedReplays: "brokerCrashes",
    lostTails: "controllerTailLosses",
    ...(!config.kraft.ownMetadataDisk && { lostDisks: "controllerDiskLosses" }),
  }
}

function readClusterFacts<Config extends AnyClusterConfig>(config: Config): ClusterFacts<Config> {
  const { kafka, start } = config
  const events = readAllowedEvents(
    config,
    [
      ...idleBudgets["kraft" in config ? config.kraft.grain : config.zookeeper.grain],
      ...(config.transactions === undefined ? [] : ["retentions", "recordDeletions"]),
    ],
    listFaultsOfNodes(config),
  )
  const isCreated =
    events.has("topicsCreated") ||
    (events.has("missingTopicsCreated") && kafka.autoCreateTopics === "on" && kafka.clients > 0)
  const topics = Object.values(kafka.topics).filter(({ exists }) => exists || isCreated)
  const isWritten = kafka.clients > 0 && topics.length > 0 && events.has("records")
  const prompt: readonly string[] = (config.late ?? 0) > 0 ? [] : config.prompt
  const isSlow = (...kinds: readonly string[]): boolean => !kinds.some((kind) => prompt.includes(kind))
  return {
    ...events,
    config,
    kafka,
    topics,
    isWritten,
    isSlow,
    startsAtRest: start === "settled" || start === "restarted",
  }
}

/** Caches the last result, because dozens of preconditions read the same configuration, one after another. */
function memoizeLast(read: (config: AnyClusterConfig) => ClusterFacts): typeof readClusterFacts {
  let last: { readonly config: AnyClusterConfig; readonly cluster: ClusterFacts } | undefined
  return <Config extends AnyClusterConfig>(config: Config) => {
    if (last?.config !== config) last = { config, cluster: read(config) }
    return last.cluster as ClusterFacts<Config>
  }
}

const withSites = memoizeLast(readClusterFacts)
const withoutSites = memoizeLast((config) => readClusterFacts({ ...config, sites: undefined }))

/** A precondition of a cluster. */
export const clusterPrecondition = <Config extends AnyClusterConfig = AnyClusterConfig>(
  says: string,
  isMet: (cluster: ClusterFacts<Config>) => boolean,
): Precondition<Config> => definePrecondition(says, (config) => isMet(withSites(config)))

/** The precondition of a goal. It does not count on sites, whose faults may never hit the right process. */
export const clusterGoalPrecondition = <Config extends AnyClusterConfig = AnyClusterConfig>(
  says: string,
  isMet: (cluster: ClusterFacts<Config>) => boolean,
): Precondition<Config> => definePrecondition(says, (config) => isMet(withoutSites(config)))
