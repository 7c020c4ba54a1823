import type { Happening } from "../../../engine/index.ts"
import { processText } from "../../network/story.ts"
import type { DataPlane, PartitionName } from "../state.ts"
import { recordText } from "./replicas.ts"

/** What clients have read, and what they have learned of the log and its leader. */
export function clientNews(
  before: DataPlane,
  after: DataPlane,
  partitions: readonly PartitionName[],
): readonly Happening[] {
  const [was, is] = [before.history, after.history]
  const nameOf = (key: string): string => processText(key.slice(0, key.indexOf("/")))
  const reads = Object.entries(is.lastRead)
    .filter(([key, record]) => record !== was.lastRead[key])
    .map(([key, record]) => ({ who: nameOf(key), does: `reads ${recordText(record)} at offset ${record.offset}` }))
  const ends = Object.entries(is.latestOffsets)
    .filter(([key, { offset }]) => offset !== was.latestOffsets[key]?.offset)
    .map(([key, { offset }]) => ({ who: nameOf(key), does: `learns that the log ends at offset ${offset}` }))
  return [
    ...reads,
    ...ends,
    ...failures(before, after),
    ...partitions.flatMap((partition) => metadataNews(before, after, partition)),
  ]
}

/** The errors that clients could not handle. */
const failures = (before: DataPlane, after: DataPlane): readonly Happening[] =>
  Object.entries(after.clients).flatMap(([name, { failure }]) =>
    failure === undefined || failure.error === before.clients[name]?.failure?.error
      ? []
      : [{ who: processText(name), does: `fails with ${failure.error}` }],
  )

/** Which leader clients have learned of. */
function metadataNews(before: DataPlane, after: DataPlane, partition: PartitionName): readonly Happening[] {
  return Object.entries(after.clients).flatMap(([name, { metadata }]): Happening[] => {
    const [was, is] = [before.clients[name]?.metadata?.partitions[partition], metadata?.partitions[partition]]
    if (is === undefined || is.leader === null || (was?.leader === is.leader && was.leaderEpoch === is.leaderEpoch))
      return []
    const does = `learns that broker ${is.leader} leads in epoch ${is.leaderEpoch}`
    return [{ who: processText(name), does, isMinor: true }]
  })
}
