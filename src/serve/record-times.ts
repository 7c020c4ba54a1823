import { batchesRetained } from "../model/broker/decisions/producer-state.ts"
import type { Replica } from "../model/broker/replica/state.ts"
import { cached } from "../support/collections.ts"
import { batchLayout, firstKind } from "../wire/kafka/records/produced.ts"
import { readBatches } from "../wire/kafka/records.ts"
import type { Store } from "./store.ts"

/* The model has no timestamps, so they are read from the stored batches. */

export type Position = Readonly<Record<"offset" | "timestamp" | "leaderEpoch", number>>

/** What Kafka's time index and producer state still know of deleted records. */
interface Deleted {
  latest?: Position | undefined
  /** By producer id. */
  readonly lastBatches: Map<bigint, readonly Pick<Position, "offset" | "timestamp">[]>
}

const deleted = new WeakMap<Replica["log"], Deleted>()

/** The first record whose time is not before the given one. */
export function firstRecordSince(store: Store, replica: Replica, time: number): Position | undefined {
  for (const { maxTimestamp, bytes, epoch: leaderEpoch } of store.batchesOf(replica, replica.log.length)) {
    const records = maxTimestamp >= time ? readBatches(bytes)[0]?.records : []
    const found = records?.find(({ timestamp, offset }) => timestamp >= time && offset >= replica.logStart)
    if (found) return { offset: found.offset, timestamp: found.timestamp, leaderEpoch }
  }
  return undefined
}

/** The first record with the largest time (KIP-734). As in Kafka, it may be a deleted one. */
export function latestRecord(store: Store, replica: Replica, end = replica.log.length): Position | undefined {
  const before = deleted.get(replica.log)?.latest
  let time = before?.timestamp ?? 0
  for (const { maxTimestamp } of store.batchesOf(replica, end)) time = Math.max(time, maxTimestamp)
  return time === before?.timestamp ? before : firstRecordSince(store, replica, time)
}

/** The time of the batch that a producer has sent again. */
export const timeOfBatch = (store: Store, replica: Replica, producerId: bigint, offset: number): number =>
  offset >= replica.logStart
    ? store.batchAt(replica, offset).maxTimestamp
    : (deleted
        .get(replica.log)
        ?.lastBatches.get(producerId)
        ?.find((one) => one.offset === offset)?.timestamp ?? -1)

/** Must be called before the records below `end` are deleted. */
export function rememberTimes(store: Store, replica: Replica, end: number): void {
  const known = cached(deleted, replica.log, (): Deleted => ({ lastBatches: new Map() }))
  known.latest = latestRecord(store, replica, end)
  for (const { bytes, first: offset, maxTimestamp: timestamp } of store.batchesOf(replica, end)) {
    const id = bytes.readBigInt64BE(batchLayout.producerId)
    if (offset >= replica.logStart && firstKind(bytes) !== "control")
      known.lastBatches.set(id, [...(known.lastBatches.get(id) ?? []), { offset, timestamp }].slice(-batchesRetained))
  }
}
