import { splitList } from "../../../src/deployment/kafka-settings/values.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { type BrokerRequestContext, defineApi, findPartition, type ServedErrorName, toErrorCode } from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { topicsAt } from "../topic-index.ts"
import { isInternal } from "../topics.ts"

/** A broker keeps all in memory, and reports that as its first log directory. */
function logDirOf({ server: { plan } }: BrokerRequestContext): string {
  return splitList(plan.settings.static.get("log.dirs") ?? plan.settings.defaultOf("broker", "log.dir"))[0] ?? ""
}

export const serveDescribeLogDirs = defineApi("DescribeLogDirs", [0, 5], (request, context) => {
  const { server, broker } = context
  const asked =
    request.topics?.map(({ topic, partitions }) => ({ name: topic, partitions })) ??
    [...topicsAt(server, broker).byName.values()].map(({ name, partitions }) => ({
      name,
      partitions: [...partitions.keys()],
    }))
  const topics = distinctPartitions(asked, (topic) => topic.partitions, Number).flatMap(([{ name }, indexes]) => {
    const partitions = indexes.flatMap((partitionIndex) => {
      const found = findPartition(context, { name }, partitionIndex)
      if (typeof found === "string" || found.replica === null) return []
      return { partitionIndex, partitionSize: isInternal(name) ? 0 : sizeOf(context, found.replica) }
    })
    return partitions.length > 0 ? { name, partitions } : []
  })
  return {
    results: [
      { logDir: logDirOf(context), topics, totalBytes: Math.floor(server.store.limit), usableBytes: server.store.free },
    ],
  }
})

function sizeOf({ server }: BrokerRequestContext, replica: Replica): number {
  let size = 0
  for (const { bytes } of server.store.batchesOf(replica, replica.log.length)) size += bytes.length
  return size
}

/** With one directory, a replica is already where it can be. */
export const serveAlterReplicaLogDirs = defineApi("AlterReplicaLogDirs", [0, 2], ({ dirs }, context) => ({
  results: dirs.flatMap(({ path, topics }) =>
    distinctPartitions(topics, (topic) => topic.partitions, Number).map(([{ name }, indexes]) => ({
      topicName: name,
      partitions: indexes.map((partitionIndex) => ({
        partitionIndex,
        errorCode: toErrorCode(validateMove(context, path, name, partitionIndex)),
      })),
    })),
  ),
}))

function validateMove(
  context: BrokerRequestContext,
  path: string,
  name: string,
  index: number,
): ServedErrorName | null {
  // The directory of a moving replica has a suffix of 40 characters.
  if (`${name}-${index}`.length + 40 > 255) return "INVALID_TOPIC_EXCEPTION"
  if (path !== logDirOf(context)) return "LOG_DIR_NOT_FOUND"
  const found = findPartition(context, { name }, index)
  if (typeof found === "string") return found
  return found.replica === null ? "REPLICA_NOT_AVAILABLE" : null
}
