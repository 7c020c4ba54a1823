import type { Replica } from "../../model/broker/replica/state.ts"
import { type AnyError, type Arrived, code, findPartition, serves } from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { itemsIn } from "../settings/values.ts"
import { topicsAt } from "../topic-index.ts"
import { isInternal } from "../topics.ts"

/** A broker keeps all in memory, and reports that as its first log directory. */
function logDirOf({ server: { plan } }: Arrived): string {
  return itemsIn(plan.settings.static.get("log.dirs") ?? plan.settings.defaultOf("broker", "log.dir"))[0] ?? ""
}

export const serveDescribeLogDirs = serves("DescribeLogDirs", [0, 5], (request, at) => {
  const { server, broker } = at
  const asked =
    request.topics?.map(({ topic, partitions }) => ({ name: topic, partitions })) ??
    [...topicsAt(server, broker).byName.values()].map(({ name, partitions }) => ({
      name,
      partitions: [...partitions.keys()],
    }))
  const topics = distinctPartitions(asked, (topic) => topic.partitions, Number).flatMap(([{ name }, indexes]) => {
    const partitions = indexes.flatMap((partitionIndex) => {
      const found = findPartition(at, { name }, partitionIndex)
      if (typeof found === "string" || found.replica === null) return []
      return { partitionIndex, partitionSize: isInternal(name) ? 0 : sizeOf(at, found.replica) }
    })
    return partitions.length > 0 ? { name, partitions } : []
  })
  return {
    results: [
      { logDir: logDirOf(at), topics, totalBytes: Math.floor(server.store.limit), usableBytes: server.store.free },
    ],
  }
})

function sizeOf({ server }: Arrived, replica: Replica): number {
  let size = 0
  for (const { bytes } of server.store.batchesOf(replica, replica.log.length)) size += bytes.length
  return size
}

/** With one directory, a replica is already where it can be. */
export const serveAlterReplicaLogDirs = serves("AlterReplicaLogDirs", [0, 2], ({ dirs }, at) => ({
  results: dirs.flatMap(({ path, topics }) =>
    distinctPartitions(topics, (topic) => topic.partitions, Number).map(([{ name }, indexes]) => ({
      topicName: name,
      partitions: indexes.map((partitionIndex) => ({
        partitionIndex,
        errorCode: code(obstacleToMove(at, path, name, partitionIndex)),
      })),
    })),
  ),
}))

function obstacleToMove(at: Arrived, path: string, name: string, index: number): AnyError | null {
  // The directory of a moving replica has a suffix of 40 characters.
  if (`${name}-${index}`.length + 40 > 255) return "INVALID_TOPIC_EXCEPTION"
  if (path !== logDirOf(at)) return "LOG_DIR_NOT_FOUND"
  const found = findPartition(at, { name }, index)
  if (typeof found === "string") return found
  return found.replica === null ? "REPLICA_NOT_AVAILABLE" : null
}
