// Turns the key `leader` into the settings with which that broker or ZooKeeper server leads at the start.

import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import { listBrokerIds } from "../../model/broker/index.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { partAt } from "../../support/validate.ts"
import { InvalidEvent } from "../language/vocabulary.ts"
import type { FirstLeader, IncidentDescription } from "../read/description.ts"
import { atPlace, invalidAt } from "../read/position.ts"
import type { KafkaConfig } from "./cluster.ts"
import type { WrittenConfig } from "./grain.ts"

/** The overrides for the key `leader` of an incident or a setup. */
export function planLeader(
  { leader, document }: Pick<IncidentDescription, "leader" | "document">,
  { config, isChosen }: WrittenConfig,
): readonly Override[] {
  if (leader === undefined) return []
  const kafka = partAt(config, ["kafka"]) as KafkaConfig | undefined
  const needs = atPlace(document, ["leader"], () =>
    kafka ? placeLeaders(leader, kafka) : [firstServer(leader, config)],
  )
  const conflict = needs.find(({ path, value }) => isChosen(path) && partAt(config, path) !== value)
  if (conflict !== undefined) throw invalidAt(document, ["leader"], `expected it only with config.${conflict.text}`)
  return needs
}

function firstServer(leader: FirstLeader, config: unknown): Override {
  const servers = Number(partAt(config, ["servers"]))
  if (typeof leader === "number" && leader >= 1 && leader <= servers)
    return toOverride(["zookeeper", "firstLeader"], leader)
  throw new InvalidEvent(
    `expected a server from 1 to ${servers}, found ${typeof leader === "number" ? leader : "a map"}`,
  )
}

/**
 * The overrides for the key `leader`. They make that broker the first replica of the topic's partition 0. They
 * also set `start` to `created`, in which the topics are new, so that each first replica leads. In the model's default
 * start, the first broker has restarted and leads nothing.
 */
function placeLeaders(leader: FirstLeader, kafka: KafkaConfig): readonly Override[] {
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
