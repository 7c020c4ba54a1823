// Chooses the brokers and partitions of a real cluster that the model gets.
//
// 1. A cluster within the limits is kept whole.
// 2. Otherwise the partitions that the events name come first, and then one of each other kind. Two partitions are of
//    one kind if they have the same settings, and their replicas differ only in brokers that no event names.
// 3. The model numbers the partitions of a topic from 0. So a partition that is kept without those before it becomes a
//    topic of its own, with the partition's name. An event that names the partition then still means it.

import { topicPartitionsMax } from "../../model/sizes.ts"
import { upTo } from "../../model/up-to.ts"
import { groupBy } from "../../support/collections.ts"
import { joinTruncated } from "../../support/nearest.ts"
import type { ReplicationSettings } from "../cluster.ts"
import type { ObservedPartition } from "../files/setting.ts"
import type { ClusterTopic, LayoutServer } from "../layout.ts"
import { type EventWords, hasEvent } from "./events.ts"

export interface SizeLimits {
  readonly brokers: number
  readonly partitions: number
}

export interface NamedTopic extends ClusterTopic {
  readonly name: string
}

export interface ModelTopic extends ReplicationSettings {
  readonly name: string
  readonly count: number
  /** Absent if the input does not show where the partitions are. */
  readonly partitions?: readonly ObservedPartition[] | undefined
}

export interface ReducedCluster {
  readonly brokers: readonly LayoutServer[]
  readonly topics: readonly ModelTopic[]
  readonly notes: readonly string[]
  readonly doubts: readonly string[]
}

interface Partition {
  readonly topic: NamedTopic
  readonly index: number
  readonly observed: ObservedPartition | undefined
}

const nameOf = ({ topic, index }: Partition): string => `${topic.name}-${index}`

/** The first replica leads at the start of a run. */
export const orderReplicas = ({ leader, replicas }: ObservedPartition): readonly number[] =>
  replicas.toSorted((a, b) => Number(b === leader) - Number(a === leader))

/** The brokers with the `needed` ids stay in any case. */
export function reduceCluster(
  brokers: readonly LayoutServer[],
  topics: readonly NamedTopic[],
  events: readonly EventWords[],
  limits: SizeLimits,
  needed: readonly number[],
): ReducedCluster {
  const words = new Set(events.flatMap(([, ...args]) => args))
  const byTopic = topics.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((topic) => listPartitions(topic, words))
  const all = byTopic.flat()
  const fits = all.length <= limits.partitions && byTopic.every(({ length }) => length <= topicPartitionsMax)
  if (fits && brokers.length <= limits.brokers) return { brokers, topics: toTopics(all), notes: [], doubts: [] }

  const namedBrokers = brokers.filter(({ id, rack }) => words.has(String(id)) || words.has(rack ?? ""))
  const kept = new Set<Partition>()
  const ids = new Set([...namedBrokers.map(({ id }) => id), ...needed])
  // Adds a partition and its brokers. False if the limits leave no room. The first partition is always kept.
  const keep = (one: Partition): boolean => {
    const added = one.observed?.replicas.filter((id) => !ids.has(id)) ?? []
    const isWithin = kept.size < limits.partitions && ids.size + added.length <= limits.brokers
    if (!kept.has(one) && !isWithin && kept.size > 0) return false
    kept.add(one)
    for (const id of added) ids.add(id)
    return true
  }
  // An event without a topic is about the first partition.
  const isNamed = (one: Partition): boolean => words.has(nameOf(one)) || (one.index === 0 && words.has(one.topic.name))
  const named = all.filter((one, at) => isNamed(one) || (at === 0 && events.length > 0))
  const missing = named.filter((one) => !keep(one))
  const leaders = words.has("leader") ? named.map(({ observed }) => observed?.leader) : []
  const distinct = new Set([...namedBrokers.map(({ id }) => id), ...leaders])
  const weakestFirst = all.toSorted((a, b) => countCopies(a) - countCopies(b))
  // The first pass keeps one partition for each set of settings, and the second one for each placement of them.
  for (const kindOf of [settingsOf, (one: Partition) => `${settingsOf(one)} ${placementOf(one, distinct)}`])
    for (const same of groupBy(weakestFirst, kindOf).values())
      if (!same.some((one) => kept.has(one)) && !same.toSorted((a, b) => a.index - b.index).some(keep))
        missing.push(same[0])
  const least = Math.max(...[...kept].map(({ topic }) => topic.replicationFactor), 1)
  const chosen = brokers.length <= limits.brokers ? brokers : addBrokers(brokers, ids, least, limits.brokers)
  const partitions = all.filter((one) => kept.has(one))
  const reduced = toTopics(partitions)
  const renamed = reduced.filter(({ name }) => topics.every((one) => one.name !== name))
  const split = topics.filter(({ name }) => words.has(name) && renamed.some((one) => one.name.startsWith(`${name}-`)))
  const unplaced = events.filter(
    ([name, ...args]) =>
      /(-rack|Site)$/.test(name) &&
      !brokers.some(({ id, rack = "" }) => args.includes(String(id)) || args.includes(rack)),
  )
  const sizes = [
    ...(kept.size < all.length
      ? [`${kept.size} of ${all.length} partitions (${joinTruncated(partitions.map(nameOf), 6)})`]
      : []),
    ...(chosen.length < brokers.length
      ? [`${chosen.length} of ${brokers.length} brokers (${chosen.map(({ id }) => id).join(", ")})`]
      : []),
  ]
  return {
    brokers: chosen,
    topics: reduced,
    notes: [
      `The cluster is reduced to ${sizes.join(" and ")}. The result says nothing about the others.`,
      ...renamed
        .slice(0, 1)
        .map(({ name }) => `A partition such as ${name} is modelled as a topic of that name, and shown as ${name}-0.`),
    ],
    doubts: [
      ...unplaced.map(
        ([, rack]) => `the input does not show the brokers of ${rack}, so partitions on them may have been left out`,
      ),
      ...(missing.length === 0
        ? []
        : [
            `the model has no room for ${joinTruncated([...new Set(missing.map(nameOf))], 3)}, which may end differently`,
          ]),
      ...(hasEvent(events, /^(delete-topic|set-min-isr|add-partition)$/) ? split : []).map(
        ({ name }) => `an event about the whole topic ${name} does not reach its partitions that are modelled apart`,
      ),
    ],
  }
}

/** The brokers with some `ids`, those that vote, and as many more as `least` replicas need. Racks take turns. */
function addBrokers(
  brokers: readonly LayoutServer[],
  ids: ReadonlySet<number>,
  least: number,
  most: number,
): readonly LayoutServer[] {
  const racks = [...groupBy(brokers, ({ rack }) => rack).values()]
  const turnOf = (one: LayoutServer): number =>
    one.seat === undefined ? Math.max(...racks.map((some) => some.indexOf(one))) : -1
  const others = brokers.filter(({ id }) => !ids.has(id)).toSorted((a, b) => turnOf(a) - turnOf(b))
  const voters = others.filter(({ seat }) => seat !== undefined).length
  const added = others.slice(0, Math.max(0, least - ids.size, Math.min(voters, most - ids.size)))
  return brokers.filter((one) => ids.has(one.id) || added.includes(one))
}

/** How many replicas have each record that is acknowledged with acks=all, at least. */
const countCopies = ({ topic }: Partition): number => Math.min(topic.replicationFactor, topic.minInsyncReplicas)

/** A topic without a list of partitions has those that the events name. */
function listPartitions(topic: NamedTopic, words: ReadonlySet<string>): readonly Partition[] {
  if (topic.partitions !== undefined)
    return topic.partitions
      .toSorted((a, b) => a.index - b.index)
      .map((observed) => ({ topic, index: observed.index, observed }))
  const prefix = `${topic.name}-`
  const indexes = [...words].flatMap((word) =>
    word.startsWith(prefix) && /^\d{1,4}$/.test(word.slice(prefix.length)) ? Number(word.slice(prefix.length)) : [],
  )
  return upTo(Math.max(0, ...indexes) + 1).map((count) => ({ topic, index: count - 1, observed: undefined }))
}

const settingsOf = ({ topic, observed }: Partition): string =>
  `${observed?.replicas.length ?? topic.replicationFactor} ${topic.minInsyncReplicas} ${topic.uncleanElection}`

/** Which of the `distinct` brokers lead and follow, and how many replicas are in sync. */
function placementOf({ observed }: Partition, distinct: ReadonlySet<unknown>): string {
  if (observed === undefined) return ""
  const { leader, replicas, isr } = observed
  const followers = replicas.filter((id) => id !== leader && distinct.has(id)).toSorted()
  return `${distinct.has(leader) ? leader : ""} ${followers} ${isr.length}`
}

/** The partitions of one topic of the model are numbered without a gap, and have the same number of replicas. */
const toTopics = (partitions: readonly Partition[]): readonly ModelTopic[] =>
  [...groupBy(partitions, ({ topic }) => topic)].flatMap(([topic, ofTopic]) => {
    const end = ofTopic.findIndex(
      (one, at) => one.index !== at || at >= topicPartitionsMax || settingsOf(one) !== settingsOf(ofTopic[0]),
    )
    const first = end < 0 ? ofTopic : ofTopic.slice(0, end)
    const apart = ofTopic.slice(first.length).map((one) => toTopic(nameOf(one), topic, [one]))
    return first.length === 0 ? apart : [toTopic(topic.name, topic, first), ...apart]
  })

function toTopic(name: string, topic: NamedTopic, partitions: readonly Partition[]): ModelTopic {
  const observed = topic.partitions && partitions.flatMap((one) => one.observed ?? [])
  return {
    name,
    count: partitions.length,
    partitions: observed,
    replicationFactor: observed?.[0]?.replicas.length ?? topic.replicationFactor,
    minInsyncReplicas: topic.minInsyncReplicas,
    uncleanElection: topic.uncleanElection,
  }
}
