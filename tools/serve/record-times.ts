import { batchesRetained } from "../../src/model/broker/decisions/producer-state.ts"
import { isGap } from "../../src/model/broker/replica/gaps.ts"
import type { Replica } from "../../src/model/broker/replica/state.ts"
import { cached } from "../../src/support/collections.ts"
import { batchLayout } from "../wire/kafka/records/produced.ts"
import { readBatches } from "../wire/kafka/records.ts"
import { directoryOf } from "./model/log-cleaner.ts"
import type { BatchStore } from "./store.ts"

/* The model has no timestamps, so they are read from the stored batches. */

export type TimestampedOffset = Readonly<Record<"offset" | "timestamp" | "leaderEpoch", number>>

/** What Kafka's time index and producer state still know of deleted records. */
interface DeletedRecordTimes {
  latest?: TimestampedOffset | undefined
  /** By producer id. */
  readonly lastBatches: Map<bigint, readonly Pick<TimestampedOffset, "offset" | "timestamp">[]>
}

const deleted = new WeakMap<object, DeletedRecordTimes>()

/** `directoryOf` is a key for a replica's log that stays the same across restarts and cleaning. */
const deletedOf = (replica: Replica): DeletedRecordTimes =>
  cached(deleted, directoryOf(replica), () => ({ lastBatches: new Map() }))

/** The first record whose time is not before the given one. */
export function firstRecordSince(store: BatchStore, replica: Replica, time: number): TimestampedOffset | undefined {
  for (const { maxTimestamp, bytes, epoch: leaderEpoch } of store.batchesOf(replica, replica.log.length)) {
    const records = maxTimestamp >= time ? readBatches(bytes)[0]?.records : []
    const found = records?.find(({ timestamp, offset }) => timestamp >= time && offset >= replica.logStart)
    if (found) return { offset: found.offset, timestamp: found.timestamp, leaderEpoch }
  }
  return undefined
}

/** The first record with the largest time (KIP-734). As in Kafka, it may be a deleted one. */
export function latestRecord(
  store: BatchStore,
  replica: Replica,
  end = replica.log.length,
): TimestampedOffset | undefined {
  const before = deletedOf(replica).latest
  let time = before?.timestamp ?? 0
  for (const { maxTimestamp } of store.batchesOf(replica, end)) time = Math.max(time, maxTimestamp)
  return time === before?.timestamp ? before : firstRecordSince(store, replica, time)
}

/** The time with which one of a producer's last batches was appended, or −1. */
export function timeOfBatch(store: BatchStore, replica: Replica, producerId: bigint, offset: number): number {
  const remembered = deletedOf(replica)
    .lastBatches.get(producerId)
    ?.find((one) => one.offset === offset)
  if (remembered) return remembered.timestamp
  return offset < replica.logStart || isGap(replica.log[offset]) ? -1 : store.batchAt(replica, offset).maxTimestamp
}

/**
 * Must be called before DeleteRecords deletes the records below `end`. Kafka keeps their segment, so ListOffsets can
 * still find their largest timestamp.
 */
export function rememberTimes(store: BatchStore, replica: Replica, end: number): void {
  deletedOf(replica).latest = latestRecord(store, replica, end)
  rememberProducerTimes(store, replica, end)
}

/**
 * Keeps the times of each producer's last batches, for `timeOfBatch`. Must be called before any record below `end` is
 * removed. It keeps twice as many batches as a broker does, because a transaction marker can follow each.
 */
export function rememberProducerTimes(store: BatchStore, replica: Replica, end: number): void {
  const { lastBatches } = deletedOf(replica)
  for (const { bytes, first: offset, maxTimestamp: timestamp } of store.batchesOf(replica, end)) {
    const id = bytes.readBigInt64BE(batchLayout.producerId)
    const before = lastBatches.get(id) ?? []
    if (offset > (before.at(-1)?.offset ?? -1))
      lastBatches.set(id, [...before, { offset, timestamp }].slice(-2 * batchesRetained))
  }
}
