import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { defineApi, type ServedErrorName, toErrorCode } from "../api.ts"
import { callGroupCoordinator } from "../groups.ts"
import { topicsToChange } from "../offset-topics.ts"

export const serveOffsetDelete = defineApi("OffsetDelete", [0, 0], async ({ groupId, topics }, context) => {
  const read = topicsToChange(context, topics)
  const known = read.flatMap(({ entries }) =>
    entries.flatMap(({ found }) => (typeof found === "string" ? [] : found.partition)),
  )
  const { error, partitions } = await callGroupCoordinator(context, groupId, {
    kind: "OffsetDelete",
    partitions: known,
  })
  if (error !== "NONE") return { errorCode: toErrorCode(error) }
  const deleted = new Set(partitions)
  const errorOf = (partition: PartitionName): ServedErrorName =>
    deleted.has(partition) ? "NONE" : "GROUP_SUBSCRIBED_TO_TOPIC"
  return {
    topics: read.map(({ topic: { name }, entries }) => ({
      name,
      partitions: entries.map(({ entry, found }) => ({
        ...entry,
        errorCode: toErrorCode(typeof found === "string" ? found : errorOf(found.partition)),
      })),
    })),
  }
})
