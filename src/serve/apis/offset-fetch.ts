import type { GroupResponse } from "../../model/groups/coordinator/requests.ts"
import type { Commit } from "../../model/open/group-shard.ts"
import {
  type AnswerOf,
  type Arrived,
  code,
  findPartition,
  type RequestOf,
  serves,
  type TopicReference,
} from "../api.ts"
import { askGroup, asRead, assignmentOf, hasOldCoordinator } from "../groups.ts"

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
  const asked = (topics ?? committedTopics(at, groupId))
    .filter(({ partitionIndexes }) => partitionIndexes.length > 0 || !hasOldCoordinator(at))
    .map((topic) => ({
      ...topic,
      partitions: asRead(at, topic.partitionIndexes, Number).map((partitionIndex) => {
        const found = findPartition(at, topic, partitionIndex)
        return { partitionIndex, found, name: typeof found === "string" ? "" : found.partition }
      }),
    }))
  const member = memberId === null && epoch < 0 ? null : { memberId: memberId ?? "", epoch }
  const partitions = asked.flatMap((topic) => topic.partitions.map(({ name }) => name))
  const { error, offsets, unstable }: GroupResponse<Commit> =
    at.version === 0
      ? { error: "UNSUPPORTED_VERSION" }
      : await askGroup(at, groupId, { kind: "OffsetFetch", member, partitions, requireStable })
  // Older versions have an error only for each partition.
  if (error !== "NONE" && at.version > 1) return { groupId, errorCode: code(error) }
  const withheld = new Set(unstable)
  return {
    groupId,
    topics: asked.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map(({ partitionIndex, found, name }) => {
        const { offset = -1n, leaderEpoch = -1, metadata = "" } = offsets?.[name] ?? {}
        const errorCode = code(
          withheld.has(name) ? "UNSTABLE_OFFSET_COMMIT" : found === "UNKNOWN_TOPIC_ID" ? found : error,
        )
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
