// A topic's own unclean.leader.election.enable. The model has one value for the whole cluster, so all topics must agree.

import type { SettingFacts, SettingOutcome } from "./known-settings/facts.ts"
import type { TopicConfig } from "./topics-config.ts"

interface ElectionKeys {
  readonly uncleanElection: "on" | "off"
  readonly topics: Readonly<Record<string, TopicConfig>>
}

/** The topics that allow unclean elections, and those that do not. */
function splitTopics({ uncleanElection, topics }: ElectionKeys): Readonly<Record<"on" | "off", readonly string[]>> {
  const where = (isAllowed: boolean): readonly string[] =>
    Object.keys(topics).filter(
      (name) => (topics[name]?.uncleanLeaderElectionEnable ?? uncleanElection === "on") === isAllowed,
    )
  return { on: where(true), off: where(false) }
}

export function findElectionError(kafka: ElectionKeys): string | undefined {
  const { on, off } = splitTopics(kafka)
  if (on.length === 0 || off.length === 0) return undefined
  return `expected the same unclean.leader.election.enable for all topics, found true for ${on[0]} and false for ${off[0]}; the model has one value, so describe these topics in separate files`
}

/**
 * As in Kafka, the topics' value outranks that of the brokers. So if every topic differs from `kafka.uncleanElection`, that key
 * is flipped.
 */
export function withTopicElections<Config extends { readonly kafka: ElectionKeys }>(config: Config): Config {
  const { on, off } = splitTopics(config.kafka)
  const other = config.kafka.uncleanElection === "on" ? "off" : "on"
  const differs = on.length + off.length > 0 && { on, off }[config.kafka.uncleanElection].length === 0
  return differs ? { ...config, kafka: { ...config.kafka, uncleanElection: other } } : config
}

/** In Kafka, `__consumer_offsets` would keep the value of the brokers. */
export function noteTopicElections({ at }: SettingFacts): SettingOutcome {
  const topics = Object.values(at("kafka.topics") as ElectionKeys["topics"])
  if (topics.every(({ uncleanLeaderElectionEnable }) => uncleanLeaderElectionEnable === undefined)) return {}
  const value = `kafka.uncleanElection=${at("kafka.uncleanElection")}`
  return { notes: [`The topics' own unclean.leader.election.enable applies to the whole cluster: ${value}`] }
}
