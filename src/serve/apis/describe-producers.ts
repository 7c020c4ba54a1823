import { activeProducers } from "../../model/open/active-producers.ts"
import { code, findPartition, serves } from "../api.ts"
import { isInternal, mistakeInName } from "../topics.ts"

/** Followers respond too. A producer has no timestamp once its last batch is deleted, or in an internal topic. */
export const serveDescribeProducers = serves("DescribeProducers", [0, 0], ({ topics }, at) => ({
  topics: topics.map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((partitionIndex) => {
      const found = findPartition(at, { name }, partitionIndex)
      if (typeof found === "string") return { partitionIndex, errorCode: code(mistakeInName(name)?.[0] ?? found) }
      const { replica } = found
      if (replica === null) return { partitionIndex, errorCode: code("NOT_LEADER") }
      const timeAt = (offset: number): number =>
        isInternal(name) || offset < replica.logStart ? -1 : at.server.store.batchAt(replica, offset).maxTimestamp
      return {
        partitionIndex,
        activeProducers: [...activeProducers(replica)].map(([id, known]) => ({ ...known, producerId: BigInt(id), lastTimestamp: timeAt(known.lastOffset) })),
      }
    }),
  })),
}))
