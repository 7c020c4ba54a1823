import type { PartitionName } from "../../model/broker/ids.ts"
import { partitionName } from "../../model/broker/names.ts"
import { type AnyError, code, findPartition, serves } from "../api.ts"
import { askGroup, hasRoomFor } from "../coordinators.ts"

export const serveOffsetDelete = serves("OffsetDelete", [0, 0], async ({ groupId, topics }, at) => {
  const known = topics
    .flatMap((topic) => topic.partitions.map(({ partitionIndex }) => findPartition(at, topic, partitionIndex)))
    .flatMap((one) => (typeof one === "string" ? [] : one.partition))
  if (!hasRoomFor(at, known.length + 1)) return { errorCode: code("COORDINATOR_NOT_AVAILABLE") }
  const { error, partitions: deleted } = await askGroup(at, groupId, { kind: "OffsetDelete", partitions: known })
  if (deleted === undefined) return { errorCode: code(error) }
  const errors = new Map<PartitionName, AnyError>(known.map((one) => [one, "GROUP_SUBSCRIBED_TO_TOPIC"]))
  for (const one of deleted) errors.set(one, "NONE")
  return {
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: code(errors.get(partitionName(name, partitionIndex)) ?? "UNKNOWN_TOPIC_OR_PARTITION"),
      })),
    })),
  }
})
