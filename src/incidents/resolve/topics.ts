// The topics of an incident. A file without `kafka.topics` has those that it names, and as many partitions as its
// events need.

import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import { indexOf, topicOf } from "../../model/broker/index.ts"
import { partitionsAtMost, type TopicConfig, topicName } from "../../model/broker/topics-config.ts"
import { partitionsMax } from "../../model/sizes.ts"
import { isRecord } from "../../support/collections.ts"
import type { DataPath } from "../../support/problem.ts"
import { formatList } from "../../support/text.ts"
import { isTopicPlaceholder, matchPlaceholders } from "../language/event-text.ts"
import { InvalidEvent, nameOfWord, type WantedChoice } from "../language/vocabulary.ts"
import type { IncidentDescription, WrittenEvent } from "../read/description.ts"
import { atPlace, invalidAt } from "../read/position.ts"

/** A topic or a partition as an event names it. Without a name, the event is about the default partition. */
interface Mention {
  readonly event: WrittenEvent
  readonly topic?: string | undefined
  readonly index?: number | undefined
}

/** The topic of events that name none. */
const defaultTopic = "orders"

/**
 * What each event says about topics. A name such as `logs-2` is a partition, unless it is among the `declared` topics.
 * The argument `leader` mentions the default partition, because it means that partition's leader.
 */
function listMentions(events: readonly WrittenEvent[], declared: readonly string[]): readonly Mention[] {
  const ofPartition = (name: string): Omit<Mention, "event"> =>
    /.-\d+$/.test(name) && !declared.includes(name) ? { topic: topicOf(name), index: indexOf(name) } : { topic: name }
  return events.flatMap((event): readonly Mention[] => {
    if (event.step !== undefined) {
      const { topic, partition } = event.step.choice as WantedChoice
      if (typeof partition === "string") return [{ event, ...ofPartition(partition) }]
      return typeof topic === "string" ? [{ event, topic }] : []
    }
    const placeholders = matchPlaceholders(event.word, event.args)
    const at = placeholders.findIndex(isTopicPlaceholder)
    const name = event.args.filter((one) => !one.includes("="))[at]
    const named = name === undefined ? {} : placeholders[at] === "TOPIC" ? { topic: name } : ofPartition(name)
    const ofLeader = event.args.some(
      (one, index) => one === "leader" && placeholders[index] !== "CONTROLLER" && index !== at,
    )
    const repeated =
      at < 0 ? [] : event.args.filter((_, index) => index > at && placeholders[index] === placeholders[at])
    return [
      ...(at < 0 ? [] : [{ event, ...named }]),
      ...repeated.map((one) => ({ event, ...ofPartition(one) })),
      ...(ofLeader ? [{ event }] : []),
    ]
  })
}

/**
 * The names that can only be topics. They decide how the others are read: after `create-topic logs-2`, `logs-2` is no
 * partition.
 */
const listWholeNames = ({ events, leader }: IncidentDescription): readonly string[] => [
  ...events.flatMap((event) =>
    event.step === undefined && event.word.usage.split(" ")[1] === "TOPIC" ? (event.args[0] ?? []) : [],
  ),
  ...(isRecord(leader) ? Object.keys(leader) : []),
]

/** The topics of a file without `kafka.topics`. */
export function listNamedTopics(description: IncidentDescription): readonly string[] {
  const whole = listWholeNames(description)
  const mentions = listMentions(description.events, whole)
  for (const mention of mentions) atPlace(description.document, mention.event.path, () => checkName(mention))
  const named = [...new Set([...mentions.flatMap(({ topic }) => topic ?? []), ...whole])]
  checkDefault(description, mentions, named.toSorted()[0])
  return named.length === 0 ? [defaultTopic] : named
}

/** An event without a topic cannot mean one that a later event creates. */
function checkDefault(
  { document }: IncidentDescription,
  mentions: readonly Mention[],
  topic: string | undefined,
): void {
  const first = mentions.find((one) => one.topic === topic)
  const early = mentions.find((one) => one.topic === undefined)
  if (first === undefined || early === undefined || early.event.number > first.event.number) return
  if (!isNamed(first.event, "create-topic", "CreateTopic")) return
  const says = `expected a topic in ${early.event.text}, because the default, ${topic}, is created only by event ${first.event.number}`
  throw invalidAt(document, early.event.path, says)
}

/**
 * A number is more likely a broker in the wrong place. `topic in {}` rejects the names that every JavaScript object
 * has, such as `constructor`.
 */
function checkName({ topic, index = 0 }: Mention): void {
  if (topic === undefined) return
  if (!topicName.test(topic) || /^(\d+|leader)$/.test(topic) || topic in {})
    throw new InvalidEvent(`expected a topic or a partition, such as orders or orders-0, found ${topic}`)
  if (index >= partitionsMax)
    throw new InvalidEvent(
      `expected a partition below ${partitionsMax}, found ${topic}-${index}. If that is a topic, list it in kafka.topics`,
    )
}

interface TopicFacts {
  readonly topics: Readonly<Record<string, TopicConfig>>
  /** Whether they come from `listNamedTopics`. */
  readonly areInferred: boolean
  readonly isChosen: (path: DataPath) => boolean
}

/** What the events need of their topics, and notes on what a reader may not expect. */
export function planTopics(
  { events }: IncidentDescription,
  { topics, areInferred, isChosen }: TopicFacts,
): { readonly needs: readonly Override[]; readonly notes: readonly string[] } {
  const names = Object.keys(topics)
  const all = listMentions(events, names)
  const needs = Object.entries(topics).flatMap(([topic, config]) => {
    const pathOf = (key: string): DataPath => ["kafka", "topics", topic, key]
    const mentions = all.filter((one) => one.topic === topic)
    const partitions =
      areInferred && !isChosen(pathOf("partitions")) ? countFirstPartitions(mentions) : config.partitions
    const added = mentions.filter(({ event }) => isNamed(event, "add-partition", "ExpandTopic")).length
    const isCreated =
      areInferred && mentions[0] !== undefined && isNamed(mentions[0].event, "create-topic", "CreateTopic")
    const wanted = {
      partitions,
      ...(added > 0 &&
        partitionsAtMost(config) <= partitions && { expandsTo: Math.min(partitions + added, partitionsMax) }),
      ...(isCreated && { exists: false }),
    }
    return Object.entries(wanted).flatMap(([key, value]) =>
      isChosen(pathOf(key)) ? [] : toOverride(pathOf(key), value),
    )
  })
  return { needs, notes: areInferred ? describeInferred(names, all) : [] }
}

const isNamed = ({ word, step }: WrittenEvent, name: string, action: string): boolean =>
  word === undefined ? step?.action === action : nameOfWord(word) === name

/** The partitions that events name before the topic grows. */
function countFirstPartitions(mentions: readonly Mention[]): number {
  const growth = mentions.findIndex(({ event }) => isNamed(event, "add-partition", "ExpandTopic"))
  return 1 + Math.max(0, ...mentions.slice(0, growth < 0 ? undefined : growth).map(({ index = 0 }) => index))
}

/** A misspelt name makes a topic too, so several are listed. */
function describeInferred(names: readonly string[], mentions: readonly Mention[]): readonly string[] {
  const sorted = names.toSorted()
  const usesDefault = mentions.some(({ topic }) => topic === undefined)
  const ofDefault = usesDefault ? ` An event without a topic is about ${sorted[0]}-0.` : ""
  return names.length > 1 ? [`The events name the topics ${formatList(sorted)}.${ofDefault}`] : []
}
