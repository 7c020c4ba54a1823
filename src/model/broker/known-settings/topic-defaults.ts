// The brokers' defaults for topics, and what the internal topics inherit of them.

import { hasApplication } from "./consumer.ts"
import type { AssumedValue, SettingFacts, SettingOutcome } from "./facts.ts"

type TopicKey = "minInsyncReplicas" | "replicationFactor"

const offsetsTopic = "transactions.offsetsTopic"

/**
 * The values of the topics for which the user gave none. Such a value is called open. The `assume…` functions report
 * open values that differ from Kafka's default, as the model's `value` and the one `inKafka`. `at` reads the complete
 * configuration, and `written` a value that the user gave under Kafka's name.
 */
function listOpenValues({ at, isGiven }: SettingFacts, key: TopicKey): readonly number[] {
  const topics = Object.entries(at("kafka.topics") as Readonly<Record<string, Readonly<Record<TopicKey, number>>>>)
  const isStated = (topic: object): boolean => key === "replicationFactor" && "replicas" in topic
  return topics
    .filter(([name, topic]) => !isGiven("kafka", "topics", name, key) && !isStated(topic))
    .map(([, topic]) => topic[key])
}

/** Kafka's default is 1, both for the replication factor and for min.insync.replicas. */
function compareWithOne(values: readonly number[]): AssumedValue | undefined {
  const others = [...new Set(values)].filter((value) => value !== 1)
  return others.length === 0 ? undefined : { value: others.join(" or "), inKafka: 1 }
}

export const assumeReplicationFactor = (facts: SettingFacts): AssumedValue | undefined =>
  compareWithOne(listOpenValues(facts, "replicationFactor"))

export function assumeMinInsyncReplicas(facts: SettingFacts): AssumedValue | undefined {
  const path = `${offsetsTopic}.minInsyncReplicas`
  const isOpen = hasApplication(facts) && !facts.hasOwnKey(path) && facts.written("min.insync.replicas") === undefined
  return compareWithOne([...listOpenValues(facts, "minInsyncReplicas"), ...(isOpen ? [Number(facts.at(path))] : [])])
}

/**
 * Before Kafka 3.7, a topic with fewer replicas than its minimum takes no write (KAFKA-15583). For such a release, this
 * keeps the model from lowering the minimum of an internal topic to its number of replicas.
 */
const keepMinimum = ({ at }: SettingFacts, topic: string): SettingOutcome["set"] =>
  at("kafka.minInsyncReplicasLimit") === "asConfigured" ? { [`${topic}.minMayExceedReplicas`]: true } : {}

/** `GroupCoordinator.offsetsTopicConfigs` sets no minimum, so `__consumer_offsets` has that of the brokers. */
export function inheritMinInsyncReplicas(facts: SettingFacts): SettingOutcome {
  const [minimum, path] = [facts.written("min.insync.replicas"), `${offsetsTopic}.minInsyncReplicas`]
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
  const isOpen = at(topic) !== undefined && (at(`${topic}.replicationFactor`) ?? at(`${topic}.replicas`)) === undefined
  return isOpen && brokers < internalReplicas ? { value: brokers, inKafka: internalReplicas } : undefined
}

export const assumeOffsetsReplicas = (facts: SettingFacts): AssumedValue | undefined =>
  hasApplication(facts) ? assumeInternalReplicas(facts, offsetsTopic) : undefined

export const assumeStateReplicas = (facts: SettingFacts): AssumedValue | undefined =>
  assumeInternalReplicas(facts, "transactions.stateTopic")

/** The model lowers a minimum that the user left open to the number of replicas. Kafka does so only since 3.7. */
export function assumeStateMinimum({ at, isGiven }: SettingFacts): AssumedValue | undefined {
  const isOpen = at("transactions") !== undefined && !isGiven("transactions", "stateTopic", "minInsyncReplicas")
  const replicas = at("transactions.stateTopic.replicationFactor") ?? at("kafka.brokers")
  return isOpen && replicas === 1 && at("kafka.minInsyncReplicasLimit") === "asConfigured"
    ? { value: 1, inKafka: 2 }
    : undefined
}
