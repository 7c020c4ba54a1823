import type { Draft } from "immer"
import { isProducerState } from "../../../src/model/broker/decisions/producer-state.ts"
import { gapEntry } from "../../../src/model/broker/replica/gaps.ts"
import type { Replica, ReplicaLogEntry } from "../../../src/model/broker/replica/state.ts"
import type { AbortedRange, KeyedBatch } from "../../../src/model/compaction/batch.ts"
import type { CleanerRules } from "../../../src/model/compaction/behaviour.ts"
import { cleanableEnd } from "../../../src/model/compaction/cleaner.ts"
import type { ProducerSnapshot } from "../../../src/model/compaction/producers.ts"
import { readActiveProducers } from "./active-producers.ts"
import { stableEndOf, transactionIndexOf } from "./transaction-index.ts"

/* Connects the cleaner of the model `compaction` to a replica of a served cluster. */

export interface CleanableBatch extends KeyedBatch {
  /** The number under which the server stores its bytes. */
  readonly value: number
}

/** What a pass has left below `end`. */
export interface CleaningResult {
  readonly end: number
  readonly batches: readonly CleanableBatch[]
  readonly aborted: readonly AbortedRange[]
}

/** The cleaner leaves the segment of this offset alone. */
export function findCleanableEnd(rules: CleanerRules, replica: Replica): number {
  const { log, highWatermark } = replica
  let firstUnstable = stableEndOf(replica)
  // `stableEndOf` never exceeds the high watermark, but an old rule choice lets the cleaner go beyond that. So if no
  // transaction is open below the high watermark, this looks for the first transactional entry above it.
  while (firstUnstable >= highWatermark && firstUnstable < log.length && !log[firstUnstable]?.content)
    firstUnstable += 1
  return cleanableEnd(rules, { highWatermark, firstUnstable })
}

/** The producer state and the transaction index, as the cleaner reads them. */
export const snapshotProducers = (replica: Replica): ProducerSnapshot => ({
  producers: Object.fromEntries(
    [...readActiveProducers(replica)].map(([id, { producerEpoch: epoch, lastData, currentTxnStartOffset: start }]) => [
      id,
      { epoch, lastData, openFrom: start < 0 ? null : start },
    ]),
  ),
  aborted: transactionIndexOf(replica)
    .abortedBetween(replica.logStart, replica.log.length)
    .map((one) => ({ producer: `${one.producerId}`, first: one.firstOffset, last: one.markerOffset })),
})

/**
 * Swaps the result of a pass into the log (LocalLog.replaceSegments). The producer state outlasts its batches, in their
 * placeholders. An entry's index is its offset, so a removed batch leaves placeholders (`gap`). The loop runs
 * backwards, because `isProducerState` counts each producer's batches from the newest.
 */
export function applyCleaning(replica: Draft<Replica>, { end, batches, aborted }: CleaningResult): void {
  const { log, logStart } = replica
  const index = transactionIndexOf(replica)
  const byLast = new Map(batches.map((batch) => [batch.last, batch]))
  const counts = new Map<string, number>()
  // All gaps of one leader epoch share a placeholder. No entry has epoch −1, so the first batch replaces this one.
  let gap = gapEntry(-1)
  for (let last = end - 1; last >= logStart;) {
    const entry = log[last] as ReplicaLogEntry
    const first = Math.max(logStart, last - (entry.offsetDelta ?? 0))
    const kept = byLast.get(last)
    const isRemembered = isProducerState(counts, entry)
    if (gap.epoch !== entry.epoch) gap = gapEntry(entry.epoch)
    if (kept === undefined) {
      log.fill(gap, first, last)
      log[last] = isRemembered ? { ...entry, ...gap } : gap
    } else if (kept.value !== entry.value) renumber(log, first, kept)
    last = first - 1
  }
  index.keepOnly(new Set(aborted.map(({ last }) => last)), log)
}

/**
 * The pass has rewritten a batch, so its entries get the number of the new bytes. An emptied control batch is marked,
 * because only this replica still knows its marker.
 */
function renumber(
  log: (ReplicaLogEntry | null)[],
  first: number,
  { last, value, marker, records }: CleanableBatch,
): void {
  const change = marker && records.length === 0 ? { value, hasLostMarker: true } : { value }
  for (let at = first; at <= last; at += 1) log[at] = { ...(log[at] as ReplicaLogEntry), ...change }
}
