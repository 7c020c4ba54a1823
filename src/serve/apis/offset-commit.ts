import { code, findPartition, serves } from "../api.ts"
import { commitWith } from "../commits.ts"
import { askGroup } from "../groups.ts"

/** Ignores the retention time and the commit timestamp of versions 1 to 4, so `offsets.retention.minutes` always applies. */
export const serveOffsetCommit = serves("OffsetCommit", [0, 10], (request, at) => {
  const { groupId, topics } = request
  const needsZooKeeper =
    at.version === 0 &&
    topics.some((topic) =>
      topic.partitions.some((one) => typeof findPartition(at, topic, one.partitionIndex) !== "string"),
    )
  if (!needsZooKeeper)
    return commitWith(at, request, at.version >= 10, async (commit) => (await askGroup(at, groupId, commit)).error)
  const errorCode = code("UNSUPPORTED_VERSION")
  return {
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((one) => ({ ...one, errorCode })),
    })),
  }
})
