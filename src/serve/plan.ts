import { coordinatorBehaviour } from "../model/groups/coordinator/behaviour.ts"
import { kraftClusterConfig } from "../model/kraft/config.ts"
import { openRules } from "../model/open/cluster.ts"
import { QuorateError } from "../support/errors.ts"
import { loadZstd } from "../wire/kafka/records/zstd.ts"
import type { Server, ServerPlan } from "./server.ts"
import { brokerSettingNames, initialSettings, isBrokerSetting } from "./settings/initial.ts"
import { addTopic } from "./topics.ts"
import type { ClusterOptions, TopicOptions } from "./types.ts"

const newestRules = openRules(kraftClusterConfig.parse({ transactions: {} }), coordinatorBehaviour.parse({}))

/** The rules and the settings that the options ask for. */
export async function planOf(options: ClusterOptions): Promise<ServerPlan> {
  await loadZstd()
  const { brokers = 3, kafka, memory = 512 * 2 ** 20, log = () => {} } = options
  const given = Object.entries(options.set ?? {}).map(([name, value]) => [name, `${value}`] as const)
  const rest = new Map(given.filter(([name]) => !isBrokerSetting(name)))
  // Profiles need all models and the rule book, which take longer to load than a cluster takes to start.
  const chosen =
    kafka === undefined && rest.size === 0
      ? { rules: newestRules }
      : (await import("../driver/open/rules.ts")).openRulesOf(kafka, rest, brokerSettingNames())
  const { settings, withoutEffect } = initialSettings(new Map(given.filter(([name]) => !rest.has(name))), {
    ...chosen,
    brokers,
  })
  if (withoutEffect.length > 0) log(`These settings have no effect: ${withoutEffect.join(", ")}.`)
  return { ...chosen, brokers, settings, memory, log }
}

/** Creates the topics that the options ask for. */
export function addFirstTopics(server: Server, { topics = {} }: ClusterOptions): void {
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
