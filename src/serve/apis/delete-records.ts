import { type AnyError, type Arrived, code, type FoundPartition, findPartition, liveBrokers, serves } from "../api.ts"
import { isInternal } from "../topics.ts"

export const serveDeleteRecords = serves("DeleteRecords", [0, 2], async ({ topics, timeoutMs }, at) => ({
  topics: await Promise.all(
    topics.map(async (topic) => ({
      name: topic.name,
      partitions: await Promise.all(
        topic.partitions.map(async ({ partitionIndex, offset }) => {
          const found = findPartition(at, topic, partitionIndex)
          const result =
            typeof found === "string" ? found : await deleteBelow(at, found, offset, performance.now() + timeoutMs)
          return typeof result === "string"
            ? { partitionIndex, lowWatermark: -1, errorCode: code(result) }
            : { partitionIndex, lowWatermark: result }
        }),
      ),
    })),
  ),
}))

/** The response waits until all live replicas have deleted the records (Partition.deleteRecordsOnLeader, DelayedDeleteRecords). */
async function deleteBelow(
  at: Arrived,
  { topic, partition, replica }: FoundPartition,
  asked: number,
  deadline: number,
): Promise<number | AnyError> {
  const { driver, store, clock } = at.server
  if (isInternal(topic.name)) return "INVALID_TOPIC_EXCEPTION"
  if (!replica?.leadership) return "NOT_LEADER"
  if (!at.server.topicSetting(topic.id, "cleanup.policy").includes("delete")) return "POLICY_VIOLATION"
  const offset = asked === -1 ? replica.highWatermark : asked
  if (offset < 0 || offset > replica.highWatermark) return "OFFSET_OUT_OF_RANGE"
  driver.deleteRecords(at.broker, partition, offset)
  store.noteGarbage()
  for (let wait = 0; performance.now() < deadline && at.isOpen(); wait = 50) {
    await clock.sleep(wait)
    if (!driver.replica(at.broker, partition)?.leadership) return "NOT_LEADER"
    const low = Math.min(
      replica.logStart,
      ...liveBrokers(at).flatMap(({ nodeId }) => driver.replica(nodeId, partition)?.logStart ?? []),
    )
    if (low >= offset) return low
  }
  return "REQUEST_TIMED_OUT"
}
