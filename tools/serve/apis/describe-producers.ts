import { defineApi, findPartition, toErrorCode } from "../api.ts"
import { readActiveProducers } from "../model/active-producers.ts"
import { timeOfBatch } from "../record-times.ts"
import { isInternal, validateTopicName } from "../topics.ts"

/** Followers respond too. A producer has no timestamp in an internal topic. */
export const serveDescribeProducers = defineApi("DescribeProducers", [0, 0], ({ topics }, context) => ({
  topics: topics.map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((partitionIndex) => {
      const found = findPartition(context, { name }, partitionIndex)
      if (typeof found === "string")
        return { partitionIndex, errorCode: toErrorCode(validateTopicName(name)?.[0] ?? found) }
      const { replica } = found
      if (replica === null) return { partitionIndex, errorCode: toErrorCode("NOT_LEADER") }
      const timeAt = (id: string, offset: number): number =>
        isInternal(name) ? -1 : timeOfBatch(context.server.store, replica, BigInt(id), offset)
      return {
        partitionIndex,
        activeProducers: [...readActiveProducers(replica)].map(([id, known]) => ({
          ...known,
          producerId: BigInt(id),
          lastTimestamp: timeAt(id, known.lastOffset),
        })),
      }
    }),
  })),
}))
