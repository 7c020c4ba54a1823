import { groupBy } from "../../src/support/collections.ts"
import { uuid } from "../wire/kafka/fields.ts"
import {
  type BrokerRequestContext,
  type FoundPartition,
  findPartition,
  type TopicReference,
  type UnknownTopicError,
} from "./api.ts"

type Named = Partial<Readonly<Record<"name" | "topic" | "topicId", string>>>

/**
 * Kafka puts the partitions of a request into a map. So the last entry for a partition counts, and a topic without any
 * is left out.
 */
export function distinctPartitions<Topic extends Named, Entry>(
  topics: readonly Topic[],
  entriesOf: (topic: Topic) => readonly Entry[],
  indexOf: (entry: Entry) => number,
): (readonly [Topic, readonly Entry[]])[] {
  const [first] = topics
  // A request about a single partition has nothing to merge.
  if (first && topics.length === 1 && entriesOf(first).length === 1) return [[first, entriesOf(first)]]
  return [...groupBy(topics, ({ name, topic, topicId }) => name || topic || topicId).values()]
    .map((same) => [same[0], [...new Map(same.flatMap(entriesOf).map((one) => [indexOf(one), one])).values()]] as const)
    .filter(([, entries]) => entries.length > 0)
}

/** From version 13 on, Produce and Fetch name topics only by id. So the id zero is unknown like any other. */
export const findLog = (
  context: BrokerRequestContext,
  topic: TopicReference,
  index: number,
): FoundPartition | UnknownTopicError =>
  context.version >= 13 && topic.topicId === uuid.fallback ? "UNKNOWN_TOPIC_ID" : findPartition(context, topic, index)
