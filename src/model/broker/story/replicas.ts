import type { Happening } from "../../../engine/index.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Entry, PartitionName, Replica } from "../state.ts"
import { logChange } from "./log.ts"

/** A record as the promises name it. */
export const recordText = ({ value }: { readonly value: number }): string => `r${value}`

/** The records of a log, without those that were deleted. */
export const recordsText = (log: Replica["log"]): string =>
  log.flatMap((entry) => (entry === null ? [] : [recordText(entry)])).join(" ")

/** A broker's copy of a partition, and what is said of it beside its own news. */
interface Copy {
  readonly broker: BrokerId
  readonly partition: PartitionName
  /** Names the partition, where the story is of several. */
  readonly of: string
  /** Whether the broker was elected leader in the same step: that it leads need not be said then. */
  readonly isElected: boolean
}

/** What became of a broker's copy of a partition. */
export function replicaNews(
  before: DataPlane,
  after: DataPlane,
  { broker, partition, of, isElected }: Copy,
): readonly Happening[] {
  const name = replicaName(broker, partition)
  const [was, is] = [before.replicas[name] ?? null, after.replicas[name] ?? null]
  const who = `broker ${broker}`
  if (was === is) return []
  const wasUp = before.brokers[broker]?.status === "up"
  if (is === null) return wasUp ? [{ who, does: `deletes its replica${of}` }] : []
  const starts = is.leadership !== null && !was?.leadership && !isElected
  const records = recordNews(was, is, wasUp)
  const hasMoved = is.highWatermark !== (was?.highWatermark ?? 0)
  return [
    ...(starts ? [{ who, does: `starts to lead${of}` }] : []),
    ...followerNews(was, is, records.length > 0).map((does) => ({ who, does: does + of })),
    ...records.map((does) => ({ who, does: does + of })),
    ...(hasMoved ? [{ who, does: `sets its high watermark to ${is.highWatermark}${of}`, isMinor: true as const }] : []),
  ]
}

/** Whom a replica follows now. A new epoch of the same leader matters only if the log changed with it. */
function followerNews(was: Replica | null, is: Replica, isLogChanged: boolean): readonly string[] {
  if (is.leadership !== null || is.leader === null) return []
  if (is.leader !== was?.leader) return [`follows broker ${is.leader}`]
  return isLogChanged && is.leaderEpoch > was.leaderEpoch
    ? [`follows broker ${is.leader} in epoch ${is.leaderEpoch}`]
    : []
}

/** What became of the records. A broker that was down has cut nothing off, but lost it. */
function recordNews(was: Replica | null, is: Replica, wasUp: boolean): readonly string[] {
  const { log: old = [], logStart = 0 } = was ?? {}
  const deleted = recordsText(old.slice(logStart, is.logStart))
  if (is.logStart > logStart && deleted !== "" && is.log.length >= old.length)
    return [`deletes ${deleted} at the start of its log`]
  if (is.logStart > logStart) return [`starts its log again at offset ${is.logStart}`]
  const { cut, added } = logChange(entriesOf(old), entriesOf(is.log), recordText)
  return [
    ...(cut === "" ? [] : [wasUp ? `cuts ${cut} off its log` : `has lost ${cut}`]),
    ...(added === "" ? [] : [is.leadership === null ? `copies ${added}` : `appends ${added}`]),
  ]
}

const entriesOf = (log: Replica["log"]): readonly Entry[] => log.filter((entry) => entry !== null)
