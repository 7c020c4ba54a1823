import type { Kafka } from "../../model/broker/config.ts"
import { latestOffset } from "../../model/broker/replica/serve-consumer.ts"
import { requestError } from "../../model/broker/replica/serve-follower.ts"
import { readBatches } from "../../wire/kafka/records.ts"
import {
  type AnyError,
  type Arrived,
  code,
  epochOrNull,
  type FoundPartition,
  findPartition,
  seenWith,
  serves,
} from "../api.ts"
import { isInternal } from "../topics.ts"

export const serveListOffsets = serves("ListOffsets", [1, 8], ({ topics, isolationLevel }, at) => ({
  topics: topics.map((topic) => ({
    name: topic.name,
    partitions: topic.partitions.map(({ partitionIndex, currentLeaderEpoch, timestamp }) => {
      const found = findPartition(at, topic, partitionIndex)
      const result =
        typeof found === "string"
          ? found
          : offsetFor(at, seenWith(at, isolationLevel), found, epochOrNull(currentLeaderEpoch), timestamp)
      if (typeof result !== "string") return { partitionIndex, ...result }
      return {
        partitionIndex,
        errorCode: code(result === "OFFSET_NOT_AVAILABLE" && at.version < 5 ? "LEADER_NOT_AVAILABLE" : result),
      }
    }),
  })),
}))

const times = { latest: -1, earliest: -2, largest: -3, earliestLocal: -4 }

type Position = Partial<Record<"offset" | "timestamp" | "leaderEpoch", number>>

/** Partition.fetchOffsetForTimestamp. */
function offsetFor(
  { server }: Arrived,
  kafka: Kafka,
  { replica, topic }: FoundPartition,
  epoch: number | null,
  time: number,
): Position | AnyError {
  const error = requestError(replica, epoch)
  if (error !== null || replica === null) return error ?? "NOT_LEADER"
  if (time < times.earliestLocal) return "UNSUPPORTED_VERSION"
  if (time === times.earliest || time === times.earliestLocal)
    return { offset: replica.logStart, leaderEpoch: replica.epochs[0]?.epoch ?? -1 }
  const end = latestOffset(kafka, replica, replica.leaderEpoch)
  if ("error" in end) return end.error
  if (time === times.latest) return { offset: end.latest, leaderEpoch: replica.leaderEpoch }
  if (isInternal(topic.name)) return {}
  let wanted = time
  if (time === times.largest)
    for (const { maxTimestamp } of server.store.batchesOf(replica, replica.log.length))
      wanted = Math.max(wanted, maxTimestamp)
  for (const { maxTimestamp, bytes, epoch: leaderEpoch } of server.store.batchesOf(replica, end.latest)) {
    const record =
      maxTimestamp >= wanted &&
      readBatches(bytes)[0]?.records.find(({ timestamp, offset }) => timestamp >= wanted && offset >= replica.logStart)
    if (record) return { offset: record.offset, timestamp: record.timestamp, leaderEpoch }
  }
  return {}
}
