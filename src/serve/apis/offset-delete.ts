import type { PartitionName } from "../../model/broker/ids.ts"
import { type AnyError, code, serves } from "../api.ts"
import { entriesOf, isListed } from "../commits.ts"
import { askGroup } from "../groups.ts"

export const serveOffsetDelete = serves("OffsetDelete", [0, 0], async ({ groupId, topics }, at) => {
  const read = topics
    .filter((topic) => isListed(at, topic))
    .map((topic) => ({ name: topic.name, entries: entriesOf(at, topic) }))
  const known = read.flatMap(({ entries }) =>
    entries.flatMap(({ found }) => (typeof found === "string" ? [] : found.partition)),
  )
  const { error, partitions } = await askGroup(at, groupId, { kind: "OffsetDelete", partitions: known })
  if (error !== "NONE") return { errorCode: code(error) }
  const deleted = new Set(partitions)
  const errorOf = (partition: PartitionName): AnyError =>
    deleted.has(partition) ? "NONE" : "GROUP_SUBSCRIBED_TO_TOPIC"
  return {
    topics: read.map(({ name, entries }) => ({
      name,
      partitions: entries.map(({ entry, found }) => ({
        ...entry,
        errorCode: code(typeof found === "string" ? found : errorOf(found.partition)),
      })),
    })),
  }
})
