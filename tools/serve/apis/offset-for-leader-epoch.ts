import { serveEpochEnd } from "../../../src/model/broker/replica/serve-follower.ts"
import { defineApi, epochOrNull, findPartition, toErrorCode } from "../api.ts"

export const serveOffsetForLeaderEpoch = defineApi("OffsetForLeaderEpoch", [0, 4], ({ topics }, context) => ({
  topics: topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch: epoch }) => {
      const found = findPartition(context, { name: topic }, partition)
      if (typeof found === "string") return { partition, errorCode: toErrorCode(found) }
      const result = serveEpochEnd(context.server.driver.kraft.kafka.behaviour, found.replica, {
        leaderEpoch: epochOrNull(currentLeaderEpoch),
        epoch,
      })
      if ("error" in result) return { partition, errorCode: toErrorCode(result.error) }
      return result.end === null || epoch === -1
        ? { partition }
        : { partition, leaderEpoch: result.end.epoch, endOffset: result.end.endOffset }
    }),
  })),
}))
