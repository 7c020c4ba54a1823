import { serveEpochEnd } from "../../model/broker/replica/serve-follower.ts"
import { code, epochOrNull, findPartition, serves } from "../api.ts"

export const serveOffsetForLeaderEpoch = serves("OffsetForLeaderEpoch", [0, 4], ({ topics }, at) => ({
  topics: topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch: epoch }) => {
      const found = findPartition(at, { name: topic }, partition)
      if (typeof found === "string") return { partition, errorCode: code(found) }
      const result = serveEpochEnd(at.server.driver.kraft.kafka.behaviour, found.replica, {
        leaderEpoch: epochOrNull(currentLeaderEpoch),
        epoch,
      })
      if ("error" in result) return { partition, errorCode: code(result.error) }
      return result.end === null || epoch === -1
        ? { partition }
        : { partition, leaderEpoch: result.end.epoch, endOffset: result.end.endOffset }
    }),
  })),
}))
