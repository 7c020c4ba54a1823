// Applies compaction, retention and producer expiry to the replicas of a served cluster. The model has no sizes or
// times, so this file chooses what to remove, and the driver then changes the log. Unlike Kafka's, this cleaner has no
// offset map that could fill up. Removed batches no longer count for `--memory`, but each offset in a gap still takes
// about 8 bytes per replica.

import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { cleanBatches } from "../../../src/model/compaction/cleaner.ts"
import { DecodeError } from "../../wire/decode-error.ts"
import { readActiveProducers } from "../model/active-producers.ts"
import { findCleanableEnd, snapshotProducers } from "../model/compacted-log.ts"
import { rememberProducerTimes, timeOfBatch } from "../record-times.ts"
import type { ClusterServer } from "../server.ts"
import type { ServedTopic } from "../topic-index.ts"
import { type LogCleanupPolicy, readCleanupPolicy } from "./policy.ts"
import { BatchRewriter } from "./rewriter.ts"
import { computeSegments, noteCleaned, roll, type ServedLogSegment, sumBytes, takeWhile } from "./segments.ts"

/** A replica on a running broker, at one moment. Each cleans up without regard to the others. */
export interface RunningLog {
  readonly server: ClusterServer
  readonly broker: BrokerId
  readonly partition: PartitionName
  readonly replica: Replica
  readonly policy: LogCleanupPolicy
  readonly rewriter: BatchRewriter
  readonly now: number
}

export function* runningLogs(server: ClusterServer, { name, partitions }: ServedTopic): Iterable<RunningLog> {
  const { driver, plan, store } = server
  const policy = readCleanupPolicy(plan.settings, name)
  const now = Date.now()
  for (const partition of partitions) {
    const rewriter = new BatchRewriter(store)
    for (const broker of driver.brokers) {
      const replica = driver.replica(broker, partition)
      if (replica && driver.isServing(broker)) yield { server, broker, partition, replica, policy, rewriter, now }
    }
  }
}

const segmentsIn = ({ server, replica, policy, now }: RunningLog): readonly ServedLogSegment[] =>
  computeSegments(server.store, replica, policy, now)

/** Compacts and deletes at once, for the fault `compact`. It waits neither for a roll nor for the dirty ratio. */
export function cleanUpNow(log: RunningLog): void {
  roll(segmentsIn(log))
  compact(log, cleanableSegments(log))
  deleteOldSegments(log)
}

/** LogCleanerManager.grabFilthiestCompactedLog. */
export function compactIfDirty(log: RunningLog): void {
  const { policy, now } = log
  const segments = cleanableSegments(log)
  const dirty = segments.filter(({ state }) => state === "dirty")
  const isOverdue = dirty.some(({ firstTime }) => now - firstTime > policy.maxLagMs)
  if (isOverdue || sumBytes(dirty) > policy.dirtyRatio * sumBytes(segments)) compact(log, segments)
}

/** LogCleanerManager.cleanableOffsets. */
function cleanableSegments(log: RunningLog): readonly ServedLogSegment[] {
  const { server, replica, policy, now } = log
  if (!policy.compacts) return []
  const limit = findCleanableEnd(server.plan.rules.cleaner, replica)
  const isOldEnough = ({ largestTime }: ServedLogSegment): boolean =>
    policy.minLagMs === 0 || now - largestTime >= policy.minLagMs
  return takeWhile(
    segmentsIn(log),
    (one) => one.end <= limit && (one.state === "dirty" ? isOldEnough(one) : one.state === "clean"),
  )
}

function compact(log: RunningLog, segments: readonly ServedLogSegment[]): void {
  const { server, replica, policy, rewriter, now } = log
  const end = segments.at(-1)?.end
  if (end === undefined) return
  const dirtyFrom = segments.findLast(({ state }) => state === "clean")?.end ?? replica.logStart
  const offsets = { dirtyFrom, end, highWatermark: replica.highWatermark }
  // The input of the model's cleaner. `horizonFor` gives the time from which a batch's tombstones or its marker may be removed.
  const pass = { ...snapshotProducers(replica), ...offsets, now, horizonFor: () => now + policy.deleteRetentionMs }
  try {
    const { batches, aborted } = cleanBatches(server.plan.rules.cleaner, rewriter.read(replica, end), pass)
    rememberProducerTimes(server.store, replica, end)
    server.driver.logs.clean(log, { end, aborted, batches: batches.map((one) => rewriter.write(replica, one)) })
    noteCleaned(server.store, replica, policy, end)
    server.store.noteGarbage()
  } catch (error) {
    // Kafka also goes on with the other partitions.
    if (!(error instanceof DecodeError || error instanceof RangeError)) throw error
    server.warn(`${log.partition} cannot be compacted: ${error.message}`)
  }
}

/** By size, and then by time. The active segment can go too (UnifiedLog.deleteOldSegments). */
export function deleteOldSegments(log: RunningLog): void {
  const { server, replica, policy, now } = log
  if (!policy.deletes) return
  const segments = segmentsIn(log)
  let rest = sumBytes(segments)
  const last = takeWhile(segments, ({ end, bytes, largestTime }) => {
    rest -= bytes
    return end <= replica.highWatermark && (rest >= policy.retentionBytes || now - largestTime > policy.retentionMs)
  }).at(-1)
  if (last === undefined) return
  rememberProducerTimes(server.store, replica, last.end)
  server.driver.logs.deleteBelow(log, last.end)
  server.store.noteGarbage()
}

/**
 * Forgets each producer whose last batch is older than `producer.id.expiration.ms`, unless it has an open transaction
 * (ProducerStateManager.isProducerExpired).
 */
export function expireProducers(log: RunningLog): void {
  const { server, replica, now } = log
  const idle = [...readActiveProducers(replica)].filter(([id, { lastOffset, currentTxnStartOffset }]) => {
    const time = timeOfBatch(server.store, replica, BigInt(id), lastOffset)
    return currentTxnStartOffset < 0 && time >= 0 && now - time >= server.number("producer.id.expiration.ms")
  })
  server.driver.logs.forgetProducers(
    log,
    idle.map(([id]) => id),
  )
}
