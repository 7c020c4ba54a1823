import type { GroupResponse } from "../../../src/model/groups/coordinator/requests.ts"
import {
  type ApiRequest,
  type ApiResponse,
  type BrokerRequestContext,
  defineApi,
  type TopicReference,
  toErrorCode,
} from "../api.ts"
import { callGroupCoordinator, toWireAssignment } from "../groups.ts"
import type { ServedOffsetCommit } from "../model/group-shard.ts"
import { topicsToFetch } from "../offset-topics.ts"

/**
 * From version 8 on, a request names several groups. Version 0 read its offsets from ZooKeeper, and so gets
 * UNSUPPORTED_VERSION.
 */
export const serveOffsetFetch = defineApi("OffsetFetch", [0, 10], async (request, context) =>
  context.version < 8
    ? fetchOffsets(context, { ...request, memberId: null, memberEpoch: -1 }, request.requireStable)
    : { groups: await Promise.all(request.groups.map((group) => fetchOffsets(context, group, request.requireStable))) },
)

interface RequestedGroup extends Omit<ApiRequest<"OffsetFetch">["groups"][number], "topics"> {
  /** Null asks for all. */
  readonly topics:
    | readonly (TopicReference & { readonly name: string; readonly partitionIndexes: readonly number[] })[]
    | null
}

async function fetchOffsets(
  context: BrokerRequestContext,
  { groupId, memberId, memberEpoch: epoch, topics }: RequestedGroup,
  requireStable: boolean,
): Promise<NonNullable<ApiResponse<"OffsetFetch">["groups"]>[number]> {
  const asked = topicsToFetch(
    context,
    (topics ?? committedTopics(context, groupId)).map((topic) => ({
      ...topic,
      partitions: topic.partitionIndexes.map((partitionIndex) => ({ partitionIndex })),
    })),
    context.version >= 10,
  )
  const member = memberId === null && epoch < 0 ? null : { memberId: memberId ?? "", epoch }
  const partitions = asked.flatMap(({ entries }) =>
    entries.flatMap(({ found }) => (typeof found === "string" ? [] : found.partition)),
  )
  const { error, offsets, unstable }: GroupResponse<ServedOffsetCommit> =
    context.version === 0
      ? { error: "UNSUPPORTED_VERSION" }
      : await callGroupCoordinator(context, groupId, { kind: "OffsetFetch", member, partitions, requireStable })
  // Older versions have an error only for each partition.
  if (error !== "NONE" && context.version > 1) return { groupId, errorCode: toErrorCode(error) }
  // `unstable` has the partitions with an offset in an open transaction, which `requireStable` keeps from being read.
  const withheld = new Set(unstable)
  return {
    groupId,
    topics: asked.map(({ topic, entries }) => ({
      ...topic,
      partitions: entries.map(({ entry: { partitionIndex }, found }) => {
        const name = typeof found === "string" ? "" : found.partition
        const { offset = -1n, leaderEpoch = -1, metadata = "" } = offsets?.[name] ?? {}
        const topicError = found === "UNKNOWN_TOPIC_ID" ? found : error
        const errorCode = toErrorCode(withheld.has(name) ? "UNSTABLE_OFFSET_COMMIT" : topicError)
        return { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch, metadata, errorCode }
      }),
    })),
  }
}

function committedTopics(context: BrokerRequestContext, groupId: string): NonNullable<RequestedGroup["topics"]> {
  const { group, offsets = {} } = context.server.driver.groups.at(context.broker)?.groups.get(groupId) ?? {}
  if (!group) return []
  return toWireAssignment(context, Object.keys(offsets)).topicPartitions.map(({ topicName, topicId, partitions }) => ({
    name: topicName,
    topicId,
    partitionIndexes: partitions,
  }))
}
