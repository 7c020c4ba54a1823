// The settings that the events of an incident need, such as the acks that a write names. Each applies only where the
// user has chosen nothing.

import { producerAcks } from "../../model/broker/index.ts"
import { partAt } from "../../support/validate.ts"
import { nameOfWord, needsOf, type Settings } from "../language/vocabulary.ts"
import type { IncidentDescription } from "../read/description.ts"
import type { KafkaConfig } from "./cluster.ts"
import type { WrittenConfig } from "./grain.ts"

/** Moves those optional words to the later words that fit the chosen level of detail and the configuration. */
export function withOptionalWords(
  description: IncidentDescription,
  config: unknown,
  chosen: Settings,
): IncidentDescription {
  const { laterWords = [], optionalWords = [], vocabulary } = description
  const { key, levels } = vocabulary.grain
  const fitting = optionalWords.filter((word) => {
    const { grain = "", fits } = needsOf(vocabulary, word)
    return levels.indexOf(grain) <= levels.indexOf(String(chosen[key])) && fits?.(config) !== false
  })
  return { ...description, laterWords: [...new Set([...laterWords, ...fitting])], optionalWords: [] }
}

/** The settings that the events need. Of several numbers for one key, the largest counts. */
export function mergeNeeds({ events, laterWords = [], vocabulary }: IncidentDescription, config: unknown): Settings {
  const uses = [
    ...events.filter((event) => event.step === undefined),
    ...laterWords.map((word) => ({ word, args: [] })),
  ]
  const needs: Record<string, unknown> = {}
  for (const { word, args } of uses)
    for (const [path, value] of Object.entries(needsOf(vocabulary, word).settings?.(config, ...args) ?? {}))
      needs[path] = typeof value === "number" ? Math.max(value, Number(needs[path] ?? 0)) : value
  return needs
}

/** The acks that single writes name. Like a budget, they add choices, and leave the producer's own settings alone. */
export function planExtraAcks({ events }: IncidentDescription, config: unknown): Settings {
  const own = producerAcks(partAt(config, ["kafka"]) as KafkaConfig)
  const named = events.flatMap((event) => {
    if (event.step !== undefined) return `acks=${partAt(event.step.choice, ["acks"])}`
    return nameOfWord(event.word) === "write" ? event.args.map((one) => one.replace("=-1", "=all")) : []
  })
  const extra = (["all", "1", "0"] as const).filter((acks) => named.includes(`acks=${acks}`) && !own.includes(acks))
  return extra.length === 0 ? {} : { "kafka.extraAcks": extra }
}

/** Before Kafka 2.4 a tool wrote a reassignment to ZooKeeper, where it outlives the controller. Steps say how themselves. */
export const needsReassignmentNode = ({ events }: IncidentDescription, config: unknown): boolean =>
  events.every(({ step }) => step === undefined) && partAt(config, ["kafka", "runningReassignment"]) === "final"

/** The model has `__consumer_offsets` only with an application. Steps of transactions would mean another one. */
export const needsOffsetsTopic = ({ events }: IncidentDescription, { isChosen }: WrittenConfig): boolean =>
  isChosen(["transactions", "offsetsTopic"]) && events.every(({ step }) => step === undefined)
