// Turns the options of `startCluster` into the rules, the settings and the first topics of a served cluster.

import { cleanerBehaviour } from "../../src/model/compaction/behaviour.ts"
import { coordinatorBehaviour } from "../../src/model/groups/coordinator/behaviour.ts"
import { kraftClusterConfig } from "../../src/model/kraft/config.ts"
import { QuorateError } from "../../src/support/errors.ts"
import type { DescribedCluster } from "./cluster-files.ts"
import { collectSettings, describeIgnored, type GivenBrokerSetting, listWrittenNames } from "./given-settings.ts"
import { createServedRules } from "./model/cluster.ts"
import { isDocument } from "./pasted-settings.ts"
import type { ClusterServer, ServerPlan } from "./server.ts"
import { brokerSettingNames, initialSettings } from "./settings/initial.ts"
import { addTopic } from "./topics.ts"
import type { ClusterOptions, TopicOptions } from "./types.ts"

const newestRules = createServedRules(
  kraftClusterConfig.parse({ transactions: {} }),
  coordinatorBehaviour.parse({}),
  cleanerBehaviour.parse({}),
)

/** The options with what their cluster's files say. The readers of those are loaded only if there are any. */
export async function readClusterOption({ cluster = [], ...options }: ClusterOptions): Promise<DescribedCluster> {
  const { settings = "", ...others } = options
  // `settings` may be a whole file, such as a Compose file. It is then read as one of the cluster's files, under a made-up name.
  const [paths, isWhole] = [[cluster].flat(), isDocument(settings)]
  if (paths.length === 0 && !isWhole) return { options, ignored: [] }
  const { withClusterFiles } = await import("./cluster-files.ts")
  return withClusterFiles(paths, isWhole ? { "settings.yaml": settings } : {}, isWhole ? others : options)
}

/** The rules and the settings that the options ask for. `ofFiles` has the settings of a cluster's files that have no effect. */
export async function createPlan(
  options: ClusterOptions,
  ofFiles: readonly GivenBrokerSetting[] = [],
): Promise<ServerPlan & { readonly ignoredSettings: readonly string[] }> {
  const { brokers = 3, controllers = 3, combinedNodes = 0, kafka, memory = 512 * 2 ** 20, log = () => {} } = options
  const most = Math.min(brokers, controllers)
  if (combinedNodes > most)
    throw new QuorateError(
      "USAGE",
      `combinedNodes: expected at most ${most}, because each is a broker and a controller, found ${combinedNodes}`,
    )
  const given = collectSettings(options)
  const valuesOf = (wanted: GivenBrokerSetting["kind"]): ReadonlyMap<string, string> =>
    new Map(given.filter(({ kind }) => kind === wanted).map(({ name, value }) => [name, value]))
  const rules = valuesOf("rule")
  // Profiles need all models and the rule book, which take longer to load than a cluster takes to start.
  const chosen =
    kafka === undefined && rules.size === 0
      ? { rules: newestRules }
      : (await import("./driver/rules.ts")).resolveServedRules(kafka, rules, brokerSettingNames())
  const { settings, withoutEffect } = initialSettings(valuesOf("setting"), { ...chosen, brokers })
  const ignored = [...ofFiles, ...given.filter(({ kind, name }) => kind === "variable" || withoutEffect.includes(name))]
  const ignoredSettings = listWrittenNames(ignored)
  if (ignored.length > 0) log(describeIgnored(ignored))
  return { ...chosen, brokers, controllers, combinedNodes, settings, ignoredSettings, memory, log }
}

/** Creates the topics that the options ask for. */
export function addFirstTopics(server: ClusterServer, { topics = {} }: ClusterOptions): void {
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
