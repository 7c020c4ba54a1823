import { readActiveProducers } from "../../model/served/active-producers.ts"
import { code, findPartition, serves } from "../api.ts"
import { timeOfBatch } from "../record-times.ts"
import { isInternal, mistakeInName } from "../topics.ts"

/** Followers respond too. A producer has no timestamp in an internal topic. */
export const serveDescribeProducers = serves("DescribeProducers", [0, 0], ({ topics }, at) => ({
  topics: topics.map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((partitionIndex) => {
      const found = findPartition(at, { name }, partitionIndex)
      if (typeof found === "string") return { partitionIndex, errorCode: code(mistakeInName(name)?.[0] ?? found) }
      const { replica } = found
      if (replica === null) return { partitionIndex, errorCode: code("NOT_LEADER") }
      const timeAt = (id: string, offset: number): number =>
        isInternal(name) ? -1 : timeOfBatch(at.server.store, replica, BigInt(id), offset)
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
