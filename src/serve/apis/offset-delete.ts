import type { PartitionName } from "../../model/broker/ids.ts"
import { type AnyError, code, serves } from "../api.ts"
import { askGroup } from "../groups.ts"
import { topicsToChange } from "../offset-topics.ts"

export const serveOffsetDelete = serves("OffsetDelete", [0, 0], async ({ groupId, topics }, at) => {
  const read = topicsToChange(at, topics)
  const known = read.flatMap(({ entries }) =>
    entries.flatMap(({ found }) => (typeof found === "string" ? [] : found.partition)),
  )
  const { error, partitions } = await askGroup(at, groupId, { kind: "OffsetDelete", partitions: known })
  if (error !== "NONE") return { errorCode: code(error) }
  const deleted = new Set(partitions)
  const errorOf = (partition: PartitionName): AnyError =>
    deleted.has(partition) ? "NONE" : "GROUP_SUBSCRIBED_TO_TOPIC"
  return {
    topics: read.map(({ topic: { name }, entries }) => ({
      name,
      partitions: entries.map(({ entry, found }) => ({
        ...entry,
        errorCode: code(typeof found === "string" ? found : errorOf(found.partition)),
      })),
    })),
  }
})
