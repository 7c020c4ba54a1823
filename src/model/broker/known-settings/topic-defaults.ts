// The brokers' defaults for topics, and what the internal topics inherit of them.

import { hasApplication } from "./consumer.ts"
import { defaultsOf } from "./defaults.ts"
import type { AssumedValue, SettingFacts, SettingOutcome } from "./facts.ts"

type TopicKey = "minInsyncReplicas" | "replicationFactor"

const offsetsTopic = "transactions.offsetsTopic"

/** Whether the user gave no value for some topic. `at` reads the complete configuration. */
function isOpen({ at, isGiven }: SettingFacts, key: TopicKey): boolean {
  const isStated = (topic: object): boolean => key === "replicationFactor" && "replicas" in topic
  return Object.entries(at("kafka.topics") as Readonly<Record<string, object>>).some(
    ([name, topic]) => !isGiven("kafka", "topics", name, key) && !isStated(topic),
  )
}

/** No release differs in the defaults of topics, which are needed before the release is known. */
export const defaultOfTopics =
  (name: "default.replication.factor" | "min.insync.replicas") =>
  (omitted: SettingFacts["omitted"]): unknown =>
    defaultsOf({ omitted, isBefore: () => false })?.[name]

/** The replication factor of most real clusters. */
const usualReplicas = 3

/** Few real topics have Kafka's default of one replica, which can both cause a loss and hide one. */
export function guessReplicationFactor(facts: SettingFacts): readonly number[] {
  if (facts.omitted !== "kafka" || !isOpen(facts, "replicationFactor")) return []
  return [...new Set([1, Math.min(usualReplicas, Number(facts.at("kafka.brokers")))])]
}

/** Sets the brokers' omitted settings that have no place in a topic. */
export function resolveBrokers(facts: SettingFacts): SettingOutcome {
  const defaults = defaultsOf(facts)
  if (defaults === undefined) return {}
  const isUnclean = defaults["unclean.leader.election.enable"]
  const hasElection = facts.isGiven("kafka", "uncleanElection")
  const set = hasElection ? {} : { "kafka.uncleanElection": isUnclean ? "on" : "off" }
  const weak = {
    ...(isOpen(facts, "replicationFactor") && { "default.replication.factor": 1 }),
    ...(isOpen(facts, "minInsyncReplicas") && { "min.insync.replicas": 1 }),
    ...(!hasElection && isUnclean && { "unclean.leader.election.enable": true }),
  }
  return { set, weak: facts.omitted === "kafka" ? weak : {} }
}

export function resolveLeaderRebalance(facts: SettingFacts): SettingOutcome {
  const isOn = defaultsOf(facts)?.["auto.leader.rebalance.enable"]
  return isOn && !facts.isGiven("kafka", "autoLeaderRebalance") ? { set: { "kafka.autoLeaderRebalance": true } } : {}
}

/**
 * Before Kafka 3.7, a topic with fewer replicas than its minimum takes no write (KAFKA-15583). For such a release, this
 * keeps the model from lowering the minimum of an internal topic to its number of replicas.
 */
const keepMinimum = ({ at }: SettingFacts, topic: string): SettingOutcome["set"] =>
  at("kafka.minInsyncReplicasLimit") === "asConfigured" ? { [`${topic}.minMayExceedReplicas`]: true } : {}

/** `GroupCoordinator.offsetsTopicConfigs` sets no minimum, so `__consumer_offsets` has that of the brokers. */
export function inheritMinInsyncReplicas(facts: SettingFacts): SettingOutcome {
  const minimum = facts.written("min.insync.replicas") ?? defaultsOf(facts)?.["min.insync.replicas"]
  const path = `${offsetsTopic}.minInsyncReplicas`
  if (minimum === undefined || !hasApplication(facts) || facts.hasOwnKey(path)) return {}
  return { set: { [path]: Number(minimum), ...keepMinimum(facts, offsetsTopic) } }
}

export const keepStateMinimum = (facts: SettingFacts): SettingOutcome =>
  facts.written("transaction.state.log.min.isr") === undefined
    ? {}
    : { set: { ...keepMinimum(facts, "transactions.stateTopic") } }

const internalReplicas = 3

/** An internal topic has fewer replicas than in Kafka if there are too few brokers. */
function assumeInternalReplicas({ at }: SettingFacts, topic: string): AssumedValue | undefined {
  const brokers = Number(at("kafka.brokers"))
  const isOmitted =
    at(topic) !== undefined && (at(`${topic}.replicationFactor`) ?? at(`${topic}.replicas`)) === undefined
  return isOmitted && brokers < internalReplicas ? { value: brokers, inKafka: internalReplicas } : undefined
}

export const assumeOffsetsReplicas = (facts: SettingFacts): AssumedValue | undefined =>
  hasApplication(facts) ? assumeInternalReplicas(facts, offsetsTopic) : undefined

export const assumeStateReplicas = (facts: SettingFacts): AssumedValue | undefined =>
  assumeInternalReplicas(facts, "transactions.stateTopic")

/** The model lowers a minimum that the user left open to the number of replicas. Kafka does so only since 3.7. */
export function assumeStateMinimum({ at, isGiven }: SettingFacts): AssumedValue | undefined {
  const isOmitted = at("transactions") !== undefined && !isGiven("transactions", "stateTopic", "minInsyncReplicas")
  const replicas = at("transactions.stateTopic.replicationFactor") ?? at("kafka.brokers")
  return isOmitted && replicas === 1 && at("kafka.minInsyncReplicasLimit") === "asConfigured"
    ? { value: 1, inKafka: 2 }
    : undefined
}
