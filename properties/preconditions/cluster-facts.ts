import type { KraftClusterConfig } from "../../src/model/kraft/index.ts"
import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import { type Events, eventsOf } from "./events.ts"
import { type Need, need } from "./need.ts"

/** The configuration of a cluster, with ZooKeeper or with KRaft. */
export type KafkaConfig = ClusterConfig | KraftClusterConfig

type Topic = KafkaConfig["kafka"]["topics"][string]

/** What preconditions read of a cluster. */
export interface Cluster<Config extends KafkaConfig = KafkaConfig> extends Events {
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

const ofVoters = [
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
  log: ["controllerCrashes", "lateAnswers", "controllerStops", "electionTimeouts", ...ofVoters],
  raft: ["controllerFailovers", ...ofVoters],
  voters: ["controllerFailovers"],
  atomic: ["timeouts"],
  zab: [],
  server: [],
} as const

function clusterOf<Config extends KafkaConfig>(config: Config): Cluster<Config> {
  const { kafka, start } = config
  const events = eventsOf(config, [
    ...idleBudgets["kraft" in config ? config.kraft.grain : config.zookeeper.grain],
    ...(config.transactions === undefined ? [] : ["retentions", "recordDeletions"]),
  ])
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
function ofLast(read: (config: KafkaConfig) => Cluster): typeof clusterOf {
  let last: { readonly config: KafkaConfig; readonly cluster: Cluster } | undefined
  return <Config extends KafkaConfig>(config: Config) => {
    if (last?.config !== config) last = { config, cluster: read(config) }
    return last.cluster as Cluster<Config>
  }
}

const withSites = ofLast(clusterOf)
const withoutSites = ofLast((config) => clusterOf({ ...config, sites: undefined }))

/** A precondition of a cluster. */
export const clusterNeed = <Config extends KafkaConfig = KafkaConfig>(
  says: string,
  isMet: (cluster: Cluster<Config>) => boolean,
): Need<Config> => need(says, (config) => isMet(withSites(config)))

/** The precondition of a goal. It does not count on sites, whose faults may never hit the right process. */
export const clusterGoalNeed = <Config extends KafkaConfig = KafkaConfig>(
  says: string,
  isMet: (cluster: Cluster<Config>) => boolean,
): Need<Config> => need(says, (config) => isMet(withoutSites(config)))
