import type { Replica } from "../../../src/model/broker/replica/state.ts"
import {
  type BrokerRequestContext,
  defineApi,
  type FoundPartition,
  findPartition,
  liveBrokers,
  type ServedErrorName,
  toErrorCode,
} from "../api.ts"
import { findDeletionEnd, lowWatermark } from "../model/delete-records.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { rememberTimes } from "../record-times.ts"
import { isInternal } from "../topics.ts"

export const serveDeleteRecords = defineApi("DeleteRecords", [0, 2], async ({ topics, timeoutMs }, context) => ({
  topics: await Promise.all(
    distinctPartitions(
      topics,
      (topic) => topic.partitions,
      (one) => one.partitionIndex,
    ).map(async ([topic, partitions]) => ({
      name: topic.name,
      partitions: await Promise.all(
        partitions.map(async ({ partitionIndex, offset }) => {
          const found = findPartition(context, topic, partitionIndex)
          const result =
            typeof found === "string" ? found : await deleteBelow(context, found, offset, performance.now() + timeoutMs)
          return typeof result === "string"
            ? { partitionIndex, lowWatermark: -1, errorCode: toErrorCode(result) }
            : { partitionIndex, lowWatermark: result }
        }),
      ),
    })),
  ),
}))

/** The response waits until all live replicas have deleted the records (DelayedDeleteRecords). */
async function deleteBelow(
  context: BrokerRequestContext,
  { topic, partition, replica }: FoundPartition,
  asked: number,
  deadline: number,
): Promise<number | ServedErrorName> {
  const { driver, store, clock } = context.server
  if (isInternal(topic.name)) return "INVALID_TOPIC_EXCEPTION"
  const end = findDeletionEnd(replica, context.server.plan.settings.ofTopic(topic.name, "cleanup.policy"), asked)
  if (typeof end === "string") return end
  const live = (): Replica[] => liveBrokers(context).flatMap(({ nodeId }) => driver.replica(nodeId, partition) ?? [])
  for (const one of live()) rememberTimes(store, one, Math.min(end, one.highWatermark))
  driver.logs.deleteBelow({ broker: context.broker, partition }, end)
  store.noteGarbage()
  // The cluster settles as soon as the handler waits, so the first pause can be empty. Later ones wait for a lagging replica.
  for (let wait = 0; ; wait = 50) {
    const low = lowWatermark(driver.replica(context.broker, partition), live())
    if (typeof low === "string" || low >= end) return low
    if (performance.now() >= deadline || !context.isOpen()) return "REQUEST_TIMED_OUT"
    await clock.sleep(wait)
  }
}
