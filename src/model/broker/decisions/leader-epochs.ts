import type { EpochEndOffset } from "../messages.ts"
import type { EpochStart, ReplicaLogEntry } from "../state.ts"

/**
 * Where an epoch ends in a log. If the log does not know that epoch, the response is about the largest known epoch below
 * it. Null if the log has no epochs, or if all of them are older than the requested one.
 * Source: LeaderEpochFileCache.endOffsetFor; KAFKA-6857, KAFKA-7415.
 */
export function endOffsetForEpoch(epochs: readonly EpochStart[], logEnd: number, epoch: number): EpochEndOffset | null {
  if (epochs.at(-1)?.epoch === epoch) return { epoch, endOffset: logEnd }
  const above = epochs.findIndex((start) => start.epoch > epoch)
  const higher = epochs[above]
  if (higher === undefined) return null
  return { epoch: epochs[above - 1]?.epoch ?? epoch, endOffset: higher.startOffset }
}

/**
 * The epochs of a log that is truncated to an offset: those that start before it
 * (LeaderEpochFileCache.truncateFromEnd).
 */
export const epochsBefore = (epochs: readonly EpochStart[], offset: number): EpochStart[] =>
  epochs.filter(({ startOffset }) => startOffset < offset)

/**
 * The epochs of a log that now starts at an offset. The last epoch that started before the offset starts there now
 * (LeaderEpochFileCache.truncateFromStart).
 */
export function epochsFrom(epochs: readonly EpochStart[], offset: number): EpochStart[] {
  const before = epochs.filter((start) => start.startOffset <= offset)
  const first = before.at(-1)
  const after = epochs.slice(before.length)
  return first === undefined ? after : [{ epoch: first.epoch, startOffset: offset }, ...after]
}

/**
 * The epochs of a log after a new epoch has started at an offset. Entries that contradict it are removed
 * (LeaderEpochFileCache.assign).
 */
export function epochsWith(epochs: readonly EpochStart[], epoch: number, startOffset: number): EpochStart[] {
  if (epochs.at(-1)?.epoch === epoch) return [...epochs]
  return [...epochs.filter((start) => start.epoch < epoch && start.startOffset < startOffset), { epoch, startOffset }]
}

/** The epochs of a log, read from its records (LogSegment.recover). */
export function recoverEpochs(log: readonly (ReplicaLogEntry | null)[]): EpochStart[] {
  const found: EpochStart[] = []
  for (const [startOffset, entry] of log.entries())
    if (entry !== null && entry.epoch > (found.at(-1)?.epoch ?? -1)) found.push({ epoch: entry.epoch, startOffset })
  return found
}

/**
 * Where a follower truncates, given where an epoch ends at the leader and in its own log. `complete` is false if the
 * follower has never seen the leader's epoch. Then it must ask again about an earlier one before it can fetch
 * (KIP-279).
 * Source: AbstractFetcherThread.getOffsetTruncationState.
 */
export function findTruncationPoint(
  own: { readonly end: EpochEndOffset | null; readonly logEnd: number },
  leader: EpochEndOffset,
): { readonly offset: number; readonly complete: boolean } {
  const { end, logEnd } = own
  if (end === null) return { offset: Math.min(leader.endOffset, logEnd), complete: true }
  if (end.epoch !== leader.epoch) return { offset: Math.min(end.endOffset, logEnd), complete: false }
  return { offset: Math.min(end.endOffset, leader.endOffset, logEnd), complete: true }
}
