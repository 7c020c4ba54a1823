// Divides the log of a replica into segments. The model has none, but Kafka compacts and deletes whole segments, so
// clients can see their boundaries.

import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { cached } from "../../../src/support/collections.ts"
import { directoryOf } from "../model/log-cleaner.ts"
import type { BatchStore } from "../store.ts"
import type { LogCleanupPolicy } from "./policy.ts"

/** Kafka cleans and deletes whole segments. Each begins where the one before it ends. */
export interface ServedLogSegment {
  /** `active` takes new batches. `dirty` has rolled, and `clean` has also been compacted. */
  state: "active" | "dirty" | "clean"
  end: number
  /** The leader epoch at its last offset, which shows whether it was truncated. */
  epoch: number | undefined
  bytes: number
  readonly firstTime: number
  largestTime: number
}

/** The segments that were last computed, by a replica's log directory. */
const known = new WeakMap<object, ServedLogSegment[]>()

export const sumBytes = (segments: readonly ServedLogSegment[]): number =>
  segments.reduce((sum, { bytes }) => sum + bytes, 0)

/** The segments before the first one that fails a test. */
export function takeWhile(
  segments: readonly ServedLogSegment[],
  passes: (segment: ServedLogSegment) => boolean,
): readonly ServedLogSegment[] {
  const count = segments.findIndex((one) => !passes(one))
  return segments.slice(0, count < 0 ? undefined : count)
}

/**
 * Rolls follow from the sizes and times of the batches (LogSegment.shouldRoll). So they are worked out on demand, and
 * cost a write nothing.
 */
export function computeSegments(
  store: BatchStore,
  replica: Replica,
  policy: LogCleanupPolicy,
  now: number,
): ServedLogSegment[] {
  const { log, logStart } = replica
  // The known segments are reused, except those that were deleted or truncated. Only the batches after them are read.
  const undeleted = known.get(directoryOf(replica))?.filter(({ end }) => end > logStart) ?? []
  const segments = [...takeWhile(undeleted, ({ end, epoch }) => log[end - 1]?.epoch === epoch)]
  known.set(directoryOf(replica), segments)
  for (const { first, count, epoch, bytes, maxTimestamp } of store.batchesOf(
    replica,
    log.length,
    segments.at(-1)?.end,
  )) {
    const last = segments.at(-1)
    const end = first + count
    const time = maxTimestamp < 0 ? now : maxTimestamp
    const added: ServedLogSegment = {
      state: "active",
      end,
      epoch,
      bytes: bytes.length,
      firstTime: time,
      largestTime: time,
    }
    if (last && (last.bytes + added.bytes > policy.segmentBytes || time - last.firstTime > policy.segmentMs))
      roll(segments)
    if (last?.state === "active") extend(last, added)
    else segments.push(added)
  }
  return segments
}

/** Where a read from an offset ends, if its segment is known to have rolled (LocalLog.read). */
export const segmentEnd = (replica: Replica, offset: number): number =>
  known.get(directoryOf(replica))?.find(({ end, state }) => end > offset && state !== "active")?.end ?? Infinity

/** The next batch starts a new segment. */
export function roll(segments: readonly ServedLogSegment[]): void {
  const last = segments.at(-1)
  if (last?.state === "active") last.state = "dirty"
}

function extend(
  segment: ServedLogSegment,
  { end, epoch, bytes, largestTime }: Omit<ServedLogSegment, "state" | "firstTime">,
): void {
  Object.assign(segment, {
    end,
    epoch,
    bytes: segment.bytes + bytes,
    largestTime: Math.max(segment.largestTime, largestTime),
  })
}

/** A pass merges the segments below `end` by their former sizes (Cleaner.groupSegmentsBySize). */
export function noteCleaned(store: BatchStore, replica: Replica, policy: LogCleanupPolicy, end: number): void {
  const segments = cached(known, directoryOf(replica), () => [])
  const merged: ServedLogSegment[] = []
  for (const segment of segments.filter((one) => one.end <= end)) {
    const last = merged.at(-1)
    if (last && last.bytes + segment.bytes <= policy.segmentBytes) extend(last, segment)
    else merged.push({ ...segment, state: "clean" })
  }
  for (const [at, segment] of merged.entries()) {
    const left = [...store.batchesOf(replica, segment.end, merged[at - 1]?.end)]
    segment.bytes = left.reduce((sum, { bytes }) => sum + bytes.length, 0)
    segment.largestTime = left.reduce((most, one) => Math.max(most, one.maxTimestamp), 0) || segment.largestTime
  }
  known.set(directoryOf(replica), [...merged, ...segments.filter((one) => one.end > end)])
}
