// The Kafka cluster of an incident: its brokers, its topics and their first leaders, as far as the file leaves them to
// the events.

import { normaliseDocument } from "../../formats/spec/normalise.ts"
import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { listsEvents } from "../../formats/trace/read.ts"
import { listBrokerIds } from "../../model/broker/index.ts"
import type { KraftClusterConfig } from "../../model/kraft/index.ts"
import { brokersMax, spareBrokersMax } from "../../model/sizes.ts"
import { isRecord } from "../../support/collections.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import type { DataPath } from "../../support/problem.ts"
import { shapeOf } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { InvalidEvent, nameOfWord } from "../language/vocabulary.ts"
import { type FirstLeader, type IncidentFile, invalidAt } from "../read/incident-file.ts"
import { listNamedTopics } from "./topics.ts"

export type KafkaConfig = KraftClusterConfig["kafka"]

/**
 * Returns the file as a trace without steps, with the topics and the broker count that it only implies. They must be
 * added before the settings are read, because a default such as `min.insync.replicas` applies only to the topics that
 * exist by then. `infersTopics` says that the topics come from the names in the events. That holds for an incident file
 * without `kafka.topics`, unless it names a baseline, a frozen copy of the defaults that supplies its missing keys.
 */
export function completeCluster(file: IncidentFile): {
  readonly document: SpecDocument
  readonly infersTopics: boolean
} {
  const { asTrace, system } = file
  const data = asTrace.data as { readonly config?: Readonly<Record<string, unknown>>; readonly baseline?: string }
  const config = withBrokerIds(file.document, system, data.config ?? {})
  // This reading translates no setting names. A default for all topics, such as `min.insync.replicas`, would be
  // written into `topics`, and the file would then seem to list its topics.
  const infersTopics =
    listsEvents(file.document) &&
    data.baseline === undefined &&
    partAt(readKafka(asTrace, { ...system, knownSettings: [] }, config), ["topics"]) === undefined
  const added = infersTopics && { "kafka.topics": listNamedTopics(file) }
  return { document: { ...asTrace, data: { ...data, config: { ...config, ...added } } }, infersTopics }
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
 * are none if the file sets `kafka.spareBrokers` itself.
 */
export function planSpareBrokers(
  { events, document }: IncidentFile,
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

/**
 * The overrides for the file's key `leader`. They make that broker the first replica of the topic's partition 0. They
 * also set `start` to `created`, in which the topics are new, so that each first replica leads. In the model's default
 * start, the first broker has restarted and leads nothing.
 */
export function placeLeaders(leader: FirstLeader, kafka: KafkaConfig): readonly Override[] {
  const topics = Object.keys(kafka.topics)
  const { initial } = listBrokerIds(kafka)
  const leaders = typeof leader === "number" ? topics.map((topic) => [topic, leader] as const) : Object.entries(leader)
  const placed = leaders.flatMap(([topic, broker]) => {
    const config = Object.hasOwn(kafka.topics, topic) ? kafka.topics[topic] : undefined
    if (config === undefined)
      throw new InvalidEvent(`expected a topic of kafka.topics, found ${topic}${formatSuggestion(topic, topics)}`)
    if (!initial.includes(broker)) throw new InvalidEvent(`expected a broker (${initial.join(", ")}), found ${broker}`)
    if (config.replicas !== undefined) {
      const first = config.replicas[0]?.[0]
      if (first === broker) return []
      throw new InvalidEvent(`expected ${first}, the first broker in kafka.topics.${topic}.replicas, found ${broker}`)
    }
    const startIndex = initial.indexOf(broker)
    if ((config.startIndex ?? startIndex) !== startIndex)
      throw new InvalidEvent(`expected it without kafka.topics.${topic}.startIndex, which names another first leader`)
    return Object.entries({ startIndex, replicaShift: config.replicaShift ?? 0 }).map(([key, value]) =>
      toOverride(["kafka", "topics", topic, key], value),
    )
  })
  return [toOverride(["start"], "created"), ...placed]
}
