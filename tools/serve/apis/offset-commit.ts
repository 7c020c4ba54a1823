import { defineApi, findPartition, toErrorCode } from "../api.ts"
import { commitWith } from "../commits.ts"
import { callGroupCoordinator } from "../groups.ts"

/**
 * Ignores the retention time and the commit timestamp of versions 1 to 4, so `offsets.retention.minutes` always
 * applies.
 */
export const serveOffsetCommit = defineApi("OffsetCommit", [0, 10], (request, context) => {
  const { groupId, topics } = request
  // Version 0 stored offsets in ZooKeeper, so it is rejected. A request with only unknown partitions still gets their
  // usual errors.
  const needsZooKeeper =
    context.version === 0 &&
    topics.some((topic) =>
      topic.partitions.some((one) => typeof findPartition(context, topic, one.partitionIndex) !== "string"),
    )
  if (!needsZooKeeper)
    return commitWith(
      context,
      request,
      context.version >= 10,
      async (commit) => (await callGroupCoordinator(context, groupId, commit)).error,
    )
  const errorCode = toErrorCode("UNSUPPORTED_VERSION")
  return {
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((one) => ({ ...one, errorCode })),
    })),
  }
})
