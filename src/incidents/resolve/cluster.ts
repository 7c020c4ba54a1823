// Completes the Kafka cluster of an incident with the brokers and the topics that the user has left to the events.

import { normaliseDocument } from "../../formats/spec/normalise.ts"
import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { listBrokerIds } from "../../model/broker/index.ts"
import type { KraftClusterConfig } from "../../model/kraft/index.ts"
import { brokersMax, spareBrokersMax } from "../../model/sizes.ts"
import { isRecord } from "../../support/collections.ts"
import type { DataPath } from "../../support/problem.ts"
import { shapeOf } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { nameOfWord } from "../language/vocabulary.ts"
import type { ClusterKeys, IncidentDescription } from "../read/description.ts"
import { invalidAt } from "../read/position.ts"
import { listNamedTopics } from "./topics.ts"

export type KafkaConfig = KraftClusterConfig["kafka"]

/**
 * Adds the topics and the broker count that a description only implies. They must be added before the settings are
 * read, because a default such as `min.insync.replicas` applies only to the topics that exist by then. `infersTopics`
 * says that the topics come from the names in the events. That holds for an incident without `kafka.topics`, unless it
 * names a baseline, a frozen copy of the defaults that supplies its missing keys.
 */
export function completeCluster(description: IncidentDescription): {
  readonly cluster: ClusterKeys
  readonly infersTopics: boolean
} {
  const { document, system, cluster, isFromTrace } = description
  const config = withBrokerIds(document, system, cluster.config ?? {})
  // This reading translates no setting names. A default for all topics, such as `min.insync.replicas`, would be
  // written into `topics`, and the user would then seem to have listed the topics.
  const infersTopics =
    !isFromTrace &&
    cluster.baseline === undefined &&
    partAt(readKafka(document, { ...system, knownSettings: [] }, config), ["topics"]) === undefined
  const added = infersTopics && { "kafka.topics": listNamedTopics(description) }
  return { cluster: { ...cluster, config: { ...config, ...added } }, infersTopics }
}

/** The section `kafka` with its short forms expanded, and with Kafka's setting names translated to model keys. */
function readKafka(document: SpecDocument, { config: schema, knownSettings = [] }: System, config: object): unknown {
  const shape = { properties: { config: shapeOf(schema) } }
  return partAt(normaliseDocument({ ...document, data: { config } }, shape, knownSettings).data, ["config", "kafka"])
}

/** A configuration that lists the ids of its brokers, with their number too. */
export function withBrokerIds(
  document: SpecDocument,
  system: System,
  given: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  const config = withIdsAsKey(given)
  // The broker count can be written as `broker.count` too.
  const { brokers, spareBrokers, brokerIds } = Object(readKafka(document, system, config)) as typeof config
  const count = Array.isArray(brokerIds) && brokers === undefined ? brokerIds.length - Number(spareBrokers ?? 0) : 0
  if (count > brokersMax)
    throw invalidAt(document, ["config", "kafka"], `expected at most ${brokersMax} brokers, found ${count} ids`)
  return count > 0 ? { ...config, "kafka.brokers": count } : config
}

/** `brokers: [1001, 1002, 1003]` stands for `brokerIds`. */
function withIdsAsKey(config: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const rename = (fields: object, prefix: string): Readonly<Record<string, unknown>> =>
    Object.fromEntries(
      Object.entries(fields).map(([key, value]) => {
        const isIds = key === `${prefix}brokers` && Array.isArray(value) && !(`${prefix}brokerIds` in fields)
        return [isIds ? `${prefix}brokerIds` : key, value]
      }),
    )
  return { ...rename(config, "kafka."), ...(isRecord(config.kafka) && { kafka: rename(config.kafka, "") }) }
}

/**
 * The overrides that make each new id in an `add-broker` event a spare broker, which is absent until that event. There
 * are none if the user sets `kafka.spareBrokers` itself.
 */
export function planSpareBrokers(
  { events, document }: IncidentDescription,
  kafka: KafkaConfig,
  isChosen: (path: DataPath) => boolean,
): readonly Override[] {
  const { initial } = listBrokerIds(kafka)
  const ids = events.flatMap((event) => {
    const id = event.word !== undefined && nameOfWord(event.word) === "add-broker" ? event.args[0] : undefined
    return /^\d{1,9}$/.test(id ?? "") && !initial.includes(Number(id)) ? Number(id) : []
  })
  const spare = [...new Set(ids)]
  if (spare.length === 0 || isChosen(["kafka", "spareBrokers"])) return []
  if (spare.length > spareBrokersMax) {
    const says = `expected at most ${spareBrokersMax} brokers that are added, found ${spare.length}`
    throw invalidAt(document, ["events"], says)
  }
  return [
    toOverride(["kafka", "spareBrokers"], spare.length),
    toOverride(["kafka", "brokerIds"], [...initial, ...spare]),
  ]
}
