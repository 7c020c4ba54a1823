import type { GroupResponse } from "../../model/groups/coordinator/requests.ts"
import type { ServedOffsetCommit } from "../../model/served/group-shard.ts"
import { type AnswerOf, type Arrived, code, type RequestOf, serves, type TopicReference } from "../api.ts"
import { askGroup, assignmentOf } from "../groups.ts"
import { topicsToFetch } from "../offset-topics.ts"

/** Version 0 read from ZooKeeper. */
export const serveOffsetFetch = serves("OffsetFetch", [0, 10], async (request, at) =>
  at.version < 8
    ? offsetsOf(at, { ...request, memberId: null, memberEpoch: -1 }, request.requireStable)
    : { groups: await Promise.all(request.groups.map((group) => offsetsOf(at, group, request.requireStable))) },
)

interface Asked extends Omit<RequestOf<"OffsetFetch">["groups"][number], "topics"> {
  /** Null asks for all. */
  readonly topics:
    | readonly (TopicReference & { readonly name: string; readonly partitionIndexes: readonly number[] })[]
    | null
}

async function offsetsOf(
  at: Arrived,
  { groupId, memberId, memberEpoch: epoch, topics }: Asked,
  requireStable: boolean,
): Promise<NonNullable<AnswerOf<"OffsetFetch">["groups"]>[number]> {
  const asked = topicsToFetch(
    at,
    (topics ?? committedTopics(at, groupId)).map((topic) => ({
      ...topic,
      partitions: topic.partitionIndexes.map((partitionIndex) => ({ partitionIndex })),
    })),
    at.version >= 10,
  )
  const member = memberId === null && epoch < 0 ? null : { memberId: memberId ?? "", epoch }
  const partitions = asked.flatMap(({ entries }) =>
    entries.flatMap(({ found }) => (typeof found === "string" ? [] : found.partition)),
  )
  const { error, offsets, unstable }: GroupResponse<ServedOffsetCommit> =
    at.version === 0
      ? { error: "UNSUPPORTED_VERSION" }
      : await askGroup(at, groupId, { kind: "OffsetFetch", member, partitions, requireStable })
  // Older versions have an error only for each partition.
  if (error !== "NONE" && at.version > 1) return { groupId, errorCode: code(error) }
  const withheld = new Set(unstable)
  return {
    groupId,
    topics: asked.map(({ topic, entries }) => ({
      ...topic,
      partitions: entries.map(({ entry: { partitionIndex }, found }) => {
        const name = typeof found === "string" ? "" : found.partition
        const { offset = -1n, leaderEpoch = -1, metadata = "" } = offsets?.[name] ?? {}
        const topicError = found === "UNKNOWN_TOPIC_ID" ? found : error
        const errorCode = code(withheld.has(name) ? "UNSTABLE_OFFSET_COMMIT" : topicError)
        return { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch, metadata, errorCode }
      }),
    })),
  }
}

function committedTopics(at: Arrived, groupId: string): NonNullable<Asked["topics"]> {
  const { offsets = {} } = at.server.driver.groups.at(at.broker)?.groups.get(groupId) ?? {}
  return assignmentOf(at, Object.keys(offsets)).topicPartitions.map(({ topicName, topicId, partitions }) => ({
    name: topicName,
    topicId,
    partitionIndexes: partitions,
  }))
}
