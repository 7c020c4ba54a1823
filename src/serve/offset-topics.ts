import { groupBy } from "../support/collections.ts"
import { uuid } from "../wire/kafka/fields.ts"
import {
  type Arrived,
  type FoundPartition,
  findPartition,
  findTopic,
  type TopicReference,
  type Unknown,
} from "./api.ts"
import { hasOldCoordinator } from "./groups.ts"

// The topics and partitions of a request about offsets, as its response lists them. `hasIds`: its version names topics by id.

interface Asked extends TopicReference {
  readonly partitions: readonly { readonly partitionIndex: number }[]
}

interface Listed<Topic extends Asked> {
  readonly topic: Topic
  readonly entries: readonly { readonly entry: Topic["partitions"][number]; readonly found: FoundPartition | Unknown }[]
}

/** For OffsetFetch. The old coordinator reads the request into a map. */
export function topicsToFetch<Topic extends Asked>(
  at: Arrived,
  topics: readonly Topic[],
  hasIds = false,
): readonly Listed<Topic>[] {
  const all = lookUp(at, topics, hasIds)
  return hasOldCoordinator(at) ? merged(all, lastOfEach).filter(({ entries }) => entries.length > 0) : all
}

/** For commits and OffsetDelete. The broker responds for unknown partitions itself, and adds the coordinator's response by topic. */
export function topicsToChange<Topic extends Asked>(
  at: Arrived,
  topics: readonly Topic[],
  hasIds = false,
): readonly Listed<Topic>[] {
  const all = lookUp(at, topics, hasIds).filter(
    ({ topic, entries }) => entries.length > 0 || typeof findTopic(at, topic) === "string",
  )
  const isUnknown = ({ found }: { readonly found: unknown }): boolean => typeof found === "string"
  if (!hasOldCoordinator(at) && !all.some(({ entries }) => entries.some(isUnknown))) return all
  return merged(all, (entries) => {
    const known = entries.filter((one) => !isUnknown(one))
    return [...entries.filter(isUnknown), ...(hasOldCoordinator(at) ? lastOfEach(known) : known)]
  })
}

type Entries<Topic extends Asked> = Listed<Topic>["entries"]

const lookUp = <Topic extends Asked>(at: Arrived, topics: readonly Topic[], hasIds = false): readonly Listed<Topic>[] =>
  topics.map((topic) => ({
    topic,
    entries: topic.partitions.map((entry) => ({
      entry,
      found:
        hasIds && topic.topicId === uuid.fallback ? "UNKNOWN_TOPIC_ID" : findPartition(at, topic, entry.partitionIndex),
    })),
  }))

const merged = <Topic extends Asked>(
  all: readonly Listed<Topic>[],
  arrange: (entries: Entries<Topic>) => Entries<Topic>,
): readonly Listed<Topic>[] =>
  [...groupBy(all, ({ topic }) => topic.name || topic.topicId).values()].map((same) => ({
    topic: same[0].topic,
    entries: arrange(same.flatMap(({ entries }) => entries)),
  }))

const lastOfEach = <Topic extends Asked>(entries: Entries<Topic>): Entries<Topic> => [
  ...new Map(entries.map((one) => [one.entry.partitionIndex, one])).values(),
]
