import { groupBy } from "../../src/support/collections.ts"
import { uuid } from "../wire/kafka/fields.ts"
import {
  type BrokerRequestContext,
  type FoundPartition,
  findPartition,
  findTopic,
  type TopicReference,
  type UnknownTopicError,
} from "./api.ts"
import { hasOldCoordinator } from "./groups.ts"

// The topics and partitions of a request about offsets, as its response lists them. `hasIds`: its version names topics
// by id.

interface RequestedTopic extends TopicReference {
  readonly partitions: readonly { readonly partitionIndex: number }[]
}

interface ResolvedTopic<Topic extends RequestedTopic> {
  readonly topic: Topic
  readonly entries: readonly {
    readonly entry: Topic["partitions"][number]
    readonly found: FoundPartition | UnknownTopicError
  }[]
}

/**
 * For OffsetFetch. The old coordinator reads the request into a map, so it merges repeated topics and partitions, and
 * drops empty topics.
 */
export function topicsToFetch<Topic extends RequestedTopic>(
  context: BrokerRequestContext,
  topics: readonly Topic[],
  hasIds = false,
): readonly ResolvedTopic<Topic>[] {
  const all = lookUp(context, topics, hasIds)
  return hasOldCoordinator(context) ? mergeByTopic(all, lastOfEach).filter(({ entries }) => entries.length > 0) : all
}

/**
 * For commits and OffsetDelete. Kafka's broker responds for unknown partitions itself, and then merges the
 * coordinator's response into its own, by topic. So if a partition is unknown, each topic appears once, with its
 * unknown partitions first.
 */
export function topicsToChange<Topic extends RequestedTopic>(
  context: BrokerRequestContext,
  topics: readonly Topic[],
  hasIds = false,
): readonly ResolvedTopic<Topic>[] {
  const all = lookUp(context, topics, hasIds).filter(
    ({ topic, entries }) => entries.length > 0 || typeof findTopic(context, topic) === "string",
  )
  const isUnknown = ({ found }: { readonly found: unknown }): boolean => typeof found === "string"
  if (!hasOldCoordinator(context) && !all.some(({ entries }) => entries.some(isUnknown))) return all
  return mergeByTopic(all, (entries) => {
    const known = entries.filter((one) => !isUnknown(one))
    return [...entries.filter(isUnknown), ...(hasOldCoordinator(context) ? lastOfEach(known) : known)]
  })
}

type Entries<Topic extends RequestedTopic> = ResolvedTopic<Topic>["entries"]

const lookUp = <Topic extends RequestedTopic>(
  context: BrokerRequestContext,
  topics: readonly Topic[],
  hasIds = false,
): readonly ResolvedTopic<Topic>[] =>
  topics.map((topic) => ({
    topic,
    entries: topic.partitions.map((entry) => ({
      entry,
      found:
        hasIds && topic.topicId === uuid.fallback
          ? "UNKNOWN_TOPIC_ID"
          : findPartition(context, topic, entry.partitionIndex),
    })),
  }))

const mergeByTopic = <Topic extends RequestedTopic>(
  all: readonly ResolvedTopic<Topic>[],
  arrange: (entries: Entries<Topic>) => Entries<Topic>,
): readonly ResolvedTopic<Topic>[] =>
  [...groupBy(all, ({ topic }) => topic.name || topic.topicId).values()].map((same) => ({
    topic: same[0].topic,
    entries: arrange(same.flatMap(({ entries }) => entries)),
  }))

const lastOfEach = <Topic extends RequestedTopic>(entries: Entries<Topic>): Entries<Topic> => [
  ...new Map(entries.map((one) => [one.entry.partitionIndex, one])).values(),
]
