import { latestOffset } from "../../../src/model/broker/replica/serve-consumer.ts"
import { findRequestError } from "../../../src/model/broker/replica/serve-follower.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { groupBy } from "../../../src/support/collections.ts"
import {
  type ApiRequest,
  type BrokerRequestContext,
  defineApi,
  epochOrNull,
  findPartition,
  type ServedErrorName,
  toErrorCode,
  viewAtIsolation,
} from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { firstRecordSince, latestRecord, type TimestampedOffset } from "../record-times.ts"
import { releaseOf } from "../releases.ts"
import { isInternal } from "../topics.ts"
import { reportedEnd } from "../transactions.ts"

/** It ignores `timeoutMs`, which is for tiered storage. */
export const serveListOffsets = defineApi("ListOffsets", [1, 11], (request, context) => {
  const asked = request.topics.flatMap(({ name, partitions }) =>
    partitions.map((one) => `${name}-${one.partitionIndex}`),
  )
  const repeats = groupBy(asked, String)
  const topics =
    releaseOf(context.server.plan) < 400
      ? request.topics.map((topic) => [topic, topic.partitions] as const)
      : distinctPartitions(
          request.topics,
          (topic) => topic.partitions,
          (one) => one.partitionIndex,
        )
  function resultFor(name: string, one: RequestedPartition): Partial<TimestampedOffset> | ServedErrorName {
    if (repeats.get(`${name}-${one.partitionIndex}`)?.length !== 1) return "INVALID_REQUEST"
    if (one.timestamp < 0 && context.version < (firstVersions[-1 - one.timestamp] ?? Infinity))
      return "UNSUPPORTED_VERSION"
    const result = findOffset(context, request, name, one)
    return result === "OFFSET_NOT_AVAILABLE" && context.version < 5 ? "LEADER_NOT_AVAILABLE" : result
  }
  return {
    topics: topics.map(([{ name }, partitions]) => ({
      name,
      partitions: partitions.map((one) => {
        const result = resultFor(name, one)
        return {
          partitionIndex: one.partitionIndex,
          ...(typeof result === "string" ? { errorCode: toErrorCode(result) } : result),
        }
      }),
    })),
  }
})

type ListOffsets = ApiRequest<"ListOffsets">
type RequestedPartition = ListOffsets["topics"][number]["partitions"][number]

/** Times with a special meaning. −5 and −6 ask about tiered storage, and find nothing. */
const times = { latest: -1, earliest: -2, largest: -3, earliestLocal: -4 }

/** The first version of ListOffsets that accepts each special time, from −1 down to −6. */
const firstVersions = [1, 1, 7, 8, 9, 11]

/** Any other replica id stands for a follower. */
const replicaIds = { consumer: -1, debugger: -2 }

/** Partition.fetchOffsetForTimestamp. */
function findOffset(
  context: BrokerRequestContext,
  { isolationLevel, replicaId }: ListOffsets,
  name: string,
  { partitionIndex, currentLeaderEpoch, timestamp: time }: RequestedPartition,
): Partial<TimestampedOffset> | ServedErrorName {
  const found = findPartition(context, { name }, partitionIndex)
  if (typeof found === "string") return found
  const { replica } = found
  if (replica === null) return "NOT_LEADER"
  const error = findRequestError(replica, epochOrNull(currentLeaderEpoch))
  // The replica id of a debugger may ask a follower too.
  if (error !== null && (error !== "NOT_LEADER" || replicaId !== replicaIds.debugger)) return error
  const { leaderEpoch } = replica
  const isEarliest = time === times.earliest || time === times.earliestLocal
  if (isInternal(name)) return isEarliest || time === times.latest ? { offset: 0, leaderEpoch } : {}
  if (isEarliest) return { offset: replica.logStart, leaderEpoch: replica.epochs[0]?.epoch ?? -1 }
  const end =
    replicaId === replicaIds.consumer
      ? latestOffset(viewAtIsolation(context, isolationLevel), replica, leaderEpoch)
      : { latest: replica.log.length }
  if ("error" in end) return end.error
  return time === times.latest
    ? { offset: reportedEnd(context.server, replica, end.latest), leaderEpoch }
    : search(context, replica, time, end.latest)
}

/**
 * The record with the largest timestamp, or the first one at or after `time`. It is empty unless that lies below `end`.
 */
function search(
  { server: { store } }: BrokerRequestContext,
  replica: Replica,
  time: number,
  end: number,
): Partial<TimestampedOffset> {
  const record =
    time === times.largest ? latestRecord(store, replica) : time >= 0 && firstRecordSince(store, replica, time)
  return record && record.offset < end ? record : {}
}
