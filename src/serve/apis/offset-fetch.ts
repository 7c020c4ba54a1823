import { type Arrived, code, findPartition, type RequestOf, serves, type TopicReference } from "../api.ts"
import { askGroup, assignmentOf, commitsIn } from "../coordinators.ts"

export const serveOffsetFetch = serves("OffsetFetch", [1, 10], async (request, at) =>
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
) {
  const { server, broker } = at
  const shard = server.driver.shards.get(broker)
  const unstable = new Set(requireStable ? shard?.unstable(groupId) : [])
  const member = memberId === null && epoch < 0 ? null : { memberId: memberId ?? "", epoch }
  const { error, offsets } = await askGroup(at, groupId, {
    kind: "OffsetFetch",
    member,
    partitions: Object.keys(shard?.groups.get(groupId)?.offsets ?? {}),
  })
  // Version 1 has an error only for each partition.
  if (error !== "NONE" && at.version > 1) return { groupId, errorCode: code(error) }
  const commits = commitsIn(server, offsets)
  const describe = (topic: TopicReference, partitionIndex: number) => {
    const found = findPartition(at, topic, partitionIndex)
    const partition = typeof found === "string" ? "" : found.partition
    const { offset = -1, leaderEpoch = -1, metadata = "" } = (!unstable.has(partition) && commits.get(partition)) || {}
    const errorCode = code(
      unstable.has(partition) ? "UNSTABLE_OFFSET_COMMIT" : found === "UNKNOWN_TOPIC_ID" ? found : error,
    )
    return { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch, metadata, errorCode }
  }
  const all = () =>
    assignmentOf(at, [...commits.keys()]).topicPartitions.map(({ topicName, topicId, partitions }) => ({
      name: topicName,
      topicId,
      partitionIndexes: partitions,
    }))
  return {
    groupId,
    topics: (topics ?? all()).map((topic) => ({
      ...topic,
      partitions: topic.partitionIndexes.map((index) => describe(topic, index)),
    })),
  }
}
