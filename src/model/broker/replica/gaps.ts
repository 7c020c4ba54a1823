import type { Replica, ReplicaLogEntry } from "./state.ts"

/* The index of an entry is its offset, so the offsets that compaction has freed keep a placeholder. Only a served cluster has any. */

/** The value of a placeholder. It lies far below the negative values that stand for the records of transactions. */
const noBatch = -(2 ** 30)

/** One placeholder can stand at many offsets. */
export const gapEntry = (epoch: number): ReplicaLogEntry => ({ epoch, value: noBatch })

export const isGap = (entry: object | null | undefined): boolean =>
  (entry as ReplicaLogEntry | undefined)?.value === noBatch

/**
 * Whether compaction has removed or emptied this entry. The replica may still keep producer state or a marker in it,
 * which a real follower could not read from the log, and so must not be replicated.
 */
export const isCleaned = (entry: ReplicaLogEntry | null): boolean => isGap(entry) || entry?.hasLostMarker === true

/** The first offset from a given one on that is not in a gap. */
export function skipGap({ log, logStart }: Replica, offset: number): number {
  let at = offset
  while (at >= logStart && isGap(log[at])) at += 1
  return at
}

/**
 * The response to a fetch from a cleaned part of a log: placeholders for the `gap`, and then the next batch, as its
 * first `entry` and `more`. It has nothing of what the leader remembers of removed batches.
 */
export function fetchFromCleanedLog(
  leader: Replica,
  offset: number,
): { gap: ReplicaLogEntry[]; entry: ReplicaLogEntry; more: ReplicaLogEntry[] } {
  const { log } = leader
  const first = Math.min(skipGap(leader, offset), log.length - 1)
  const entry = log[first] as ReplicaLogEntry
  let end = first + 1
  while (log[end]?.offsetDelta) end += 1
  return {
    gap: Array(first - offset).fill(gapEntry(entry.epoch)),
    entry: isCleaned(entry) ? { epoch: entry.epoch, value: entry.value } : entry,
    more: log.slice(first + 1, end) as ReplicaLogEntry[],
  }
}
