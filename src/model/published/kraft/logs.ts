import type { KraftSpecEntry } from "./state.ts"

type Log = readonly KraftSpecEntry[]

/** The end of a log, or of an epoch within it. An empty one ends at 0 in epoch 0. */
export interface KraftLogPosition {
  readonly epoch: number
  readonly offset: number
}

/** The number of records in a log, and the epoch of the last one. */
export const endOf = (log: Log): KraftLogPosition => ({ epoch: log.at(-1)?.epoch ?? 0, offset: log.length })

/** Whether one position is not after another one. The epoch decides first. */
export const isUpTo = (one: KraftLogPosition, other: KraftLogPosition): boolean =>
  one.epoch < other.epoch || (one.epoch === other.epoch && one.offset <= other.offset)

/** Where the records of an epoch end. Without any, this is the end of the last epoch before it. */
export const endOfEpoch = (log: Log, epoch: number): KraftLogPosition =>
  endOf(log.slice(0, log.findLastIndex((entry) => entry.epoch <= epoch) + 1))

/** Whether a leader's log has the position after which a follower fetches. */
export function hasPosition(log: Log, { epoch, offset }: KraftLogPosition): boolean {
  const end = endOfEpoch(log, epoch)
  return (offset === 0 && epoch === 0) || (offset <= end.offset && epoch === end.epoch)
}

/** The log without the records after a position. */
export const truncateLog = (log: Log, position: KraftLogPosition): Log =>
  log.slice(0, log.findLastIndex(({ epoch }, index) => isUpTo({ epoch, offset: index + 1 }, position)) + 1)
