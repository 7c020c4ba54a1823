import { coordinatorBehaviour } from "../model/groups/coordinator/behaviour.ts"
import { kraftClusterConfig } from "../model/kraft/config.ts"
import { openRules } from "../model/open/cluster.ts"
import { QuorateError } from "../support/errors.ts"
import { loadZstd } from "../wire/kafka/records/zstd.ts"
import type { Server, ServerPlan } from "./server.ts"
import { type BrokerSettings, brokerSettings } from "./settings.ts"
import { addInternalTopics, addTopic } from "./topics.ts"
import type { ClusterOptions, TopicOptions } from "./types.ts"

const newestRules = openRules(kraftClusterConfig.parse({ transactions: {} }), coordinatorBehaviour.parse({}))

/** The rules and the settings that the options ask for. */
export async function planOf(options: ClusterOptions): Promise<ServerPlan> {
  await loadZstd()
  const { brokers = 3, kafka, memory = 512 * 2 ** 20, log = () => {} } = options
  const { settings, rest } = settingsFrom(options)
  // Profiles need all models and the rule book, which take longer to load than a cluster takes to start.
  const chosen =
    kafka === undefined && rest.size === 0
      ? { rules: newestRules }
      : (await import("../driver/open/rules.ts")).openRulesOf(kafka, rest, Object.keys(settings))
  return { ...chosen, brokers, settings, memory, log }
}

/** Creates the topics that the options ask for. */
export function addFirstTopics(server: Server, { topics = {} }: ClusterOptions): void {
  addInternalTopics(server)
  for (const [name, given] of Object.entries(topics)) {
    const { settings = {}, ...sizes }: TopicOptions = typeof given === "number" ? { partitions: given } : given
    const refused = addTopic(server, {
      name,
      ...sizes,
      settings: new Map(Object.entries(settings).map(([key, value]) => [key, `${value}`])),
    })
    if (refused !== null) throw new QuorateError("USAGE", `topic ${name}: ${refused[1] ?? refused[0]}`)
  }
  server.driver.settle()
}

/** Splits `set` into the settings of the brokers, with their defaults, and the rest. */
function settingsFrom({ brokers = 3, set = {} }: ClusterOptions): {
  readonly settings: BrokerSettings
  readonly rest: ReadonlyMap<string, string>
} {
  const ofSize = brokers < 3 && { "default.replication.factor": brokers, "min.insync.replicas": 1 }
  const rest = new Map(Object.entries({ ...ofSize, ...set }).map(([key, value]) => [key, `${value}`]))
  const entries = Object.entries(brokerSettings).map(([key, [fallback, { has, expected }]]) => {
    const value = rest.get(key) ?? fallback
    if (!has(value)) throw new QuorateError("USAGE", `${key}: expected ${expected}, found ${value}`)
    rest.delete(key)
    return [key, value]
  })
  return { settings: Object.fromEntries(entries), rest }
}
