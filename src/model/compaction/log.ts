/**
 * One replica's log in the model `compaction`, with pure functions that return a changed log. The producer state is not
 * stored: it is computed by replaying the batches after `snapshot`. So before batches are removed, the snapshot is
 * moved past them.
 */
import { epochsBefore, epochsFrom, epochsWith } from "../broker/decisions/leader-epochs.ts"
import type { EpochStart } from "../broker/replica/state.ts"
import { memoizeOn } from "../memoized.ts"
import type { KeyedBatch } from "./batch.ts"
import type { CompactionConfig } from "./config.ts"
import { firstOpenOffset, noProducers, type ProducerSnapshot, replayProducers } from "./producers.ts"

export interface CompactedLogBatch extends KeyedBatch {
  readonly leaderEpoch: number
}

/** A replica's log, which can have gaps. Each batch starts a segment, and the last segment is the active one. */
export interface CompactedLog {
  readonly batches: readonly CompactedLogBatch[]
  readonly start: number
  readonly end: number
  readonly highWatermark: number
  readonly epochs: readonly EpochStart[]
  /** The cleaner's checkpoint. */
  readonly dirtyFrom: number
  /** The first unstable offset from before a truncation that has reopened a transaction. It lasts until the next fetch. */
  readonly staleUnstable?: number
  /** What the batches below `offset` said about producers, before any of them was removed. */
  readonly snapshot: ProducerSnapshot & { readonly offset: number }
}

export const emptyLog = (start = 0): CompactedLog => ({
  batches: [],
  start,
  end: start,
  highWatermark: start,
  epochs: [],
  dirtyFrom: start,
  snapshot: { ...noProducers, offset: start },
})

const producersBelow = memoizeOn(({ snapshot, batches }: CompactedLog, below) =>
  replayProducers(
    snapshot,
    batches.filter(({ first }) => first >= snapshot.offset && first < below),
  ),
)

/** The producer state after the batches below an offset. */
export const producersOf = (log: CompactedLog, below = log.end): ProducerSnapshot => producersBelow(log, below)

/** Kafka takes a snapshot at each segment roll. The model takes it only when it is about to remove something below it. */
export const snapshotAt = (log: CompactedLog, offset: number): CompactedLog["snapshot"] => ({
  ...producersOf(log, offset),
  offset: Math.max(offset, log.snapshot.offset),
})

/** The first offset of the oldest transaction whose marker is not committed, or else the log end. */
export function firstUnstable(log: CompactedLog): number {
  if (log.staleUnstable !== undefined) return log.staleUnstable
  const uncommitted = log.batches.find(({ first, producer }) => first >= log.highWatermark && producer?.isTransactional)
  return firstOpenOffset(producersOf(log, log.highWatermark), uncommitted?.first ?? log.end)
}

/**
 * Drops the cached `staleUnstable`, so that the offset is computed from the log again
 * (UnifiedLog.maybeIncrementFirstUnstableOffset).
 */
export function refreshUnstable(log: CompactedLog): CompactedLog {
  const { staleUnstable, ...refreshed } = log
  return staleUnstable === undefined ? log : refreshed
}

/**
 * For a restarted follower: `loaded` is its log after recovery, and `log` is the same after its truncation. If that has
 * removed a marker, a transaction is open again, but Kafka keeps the first unstable offset that it computed at the
 * start. Since KAFKA-12554, only a truncation to the high watermark refreshes the offset.
 */
export function keepLoadedUnstable(
  log: CompactedLog,
  loaded: CompactedLog,
  { compaction }: CompactionConfig,
): CompactedLog {
  const staleUnstable = firstOpenOffset(producersOf(loaded), loaded.end)
  const hasReopened = firstOpenOffset(producersOf(log), log.end) < Math.min(staleUnstable, log.highWatermark)
  const staysStale = hasReopened && log.highWatermark < log.end && compaction.stableAfterTruncation === "cached"
  return staysStale ? { ...log, staleUnstable } : log
}

export const lastStableOffset = (log: CompactedLog): number =>
  Math.max(log.start, Math.min(log.highWatermark, firstUnstable(log)))

/** A fetch from an offset in a gap gets the batches after the gap. */
export const batchesFrom = ({ batches }: CompactedLog, offset: number): readonly CompactedLogBatch[] =>
  batches.filter(({ last }) => last >= offset)

export const appendBatch = (log: CompactedLog, batch: CompactedLogBatch): CompactedLog => ({
  ...log,
  batches: [...log.batches, batch],
  end: batch.last + 1,
  epochs: epochsWith(log.epochs, batch.leaderEpoch, batch.first),
})

/** The log then ends at the offset, even if that was within a batch or a gap (UnifiedLog.truncateTo). */
export function truncateLog(log: CompactedLog, offset: number, config: CompactionConfig): CompactedLog {
  if (offset < log.start) return emptyLog(offset)
  const batches = log.batches.filter(({ last }) => last < offset)
  const end = Math.min(offset, log.end)
  const truncated = {
    ...(end > log.highWatermark ? log : refreshUnstable(log)),
    batches,
    end,
    highWatermark: Math.min(log.highWatermark, end),
    epochs: epochsBefore(log.epochs, end),
    dirtyFrom: Math.min(log.dirtyFrom, end),
    snapshot: log.snapshot.offset <= end ? log.snapshot : emptyLog(log.start).snapshot,
  }
  return end < log.end ? reloadProducers(truncated, end, config) : truncated
}

/** A log after a crash. Its active segment is recovered, which is an empty one if the last batch has been cleaned (LogLoader.load). */
export function recoverLog(log: CompactedLog, config: CompactionConfig): CompactedLog {
  const activeFrom = Math.max(log.batches.at(-1)?.first ?? log.start, log.dirtyFrom)
  return reloadProducers(refreshUnstable(log), activeFrom, config)
}

/**
 * Rebuilds the producer state after a crash or a truncation. Only snapshots above the log start and up to `offset` are
 * loaded (ProducerStateManager.truncateAndReload). If there is none, the state is replayed from the batches that are
 * left, so a producer whose batches are gone is forgotten.
 */
function reloadProducers(log: CompactedLog, offset: number, { kafka }: CompactionConfig): CompactedLog {
  if (offset > log.start || kafka.producerSnapshot === "copied") return log
  const { snapshot, batches } = log
  const replayed = replayProducers(
    noProducers,
    batches.filter(({ first }) => first < snapshot.offset),
  )
  const unexpired = Object.entries(replayed.producers).filter(([id]) => id in snapshot.producers)
  return { ...log, snapshot: { ...replayed, producers: Object.fromEntries(unexpired), offset: snapshot.offset } }
}

/** The log with which a follower starts over at its leader's log start offset (UnifiedLog.truncateFullyAndStartAt). */
export function startOver(leader: CompactedLog, { kafka }: CompactionConfig): CompactedLog {
  const { start, epochs, snapshot } = leader
  const log = { ...emptyLog(start), epochs: epochsBefore(epochs, start) }
  if (kafka.producerSnapshot === "local") return log
  const deleted = Object.entries(snapshot.producers).filter(([, { lastData }]) => (lastData ?? start) < start)
  return { ...log, snapshot: { ...log.snapshot, producers: Object.fromEntries(deleted) } }
}

/** Deletes the segments below an offset. Before KAFKA-7190, the producers whose last batch was there went with them. */
export function deleteSegmentsBelow(
  log: CompactedLog,
  start: number,
  { kafka, compaction }: CompactionConfig,
): CompactedLog {
  if (start <= log.start) return log
  const { producers, aborted, offset } = snapshotAt(log, start)
  const known = Object.entries(producers).filter(
    ([, { lastData }]) => (lastData ?? -1) >= start || kafka.producerState === "kept",
  )
  return {
    ...refreshUnstable(log),
    batches: batchesFrom(log, start),
    start,
    epochs: compaction.deletedEpochs === "moved" ? epochsFrom(log.epochs, start) : log.epochs,
    dirtyFrom: Math.max(log.dirtyFrom, start),
    snapshot: { offset, producers: Object.fromEntries(known), aborted: aborted.filter(({ last }) => last >= start) },
  }
}
