import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { cached } from "../../../src/support/collections.ts"
import { isData, largestTime, type WireBatch } from "../../wire/kafka/records/batch.ts"
import { readBatches, writeBatches } from "../../wire/kafka/records.ts"
import type { CleanableBatch } from "../model/compacted-log.ts"
import type { BatchStore } from "../store.ts"

/**
 * Translates between the bytes of one partition and the cleaner's batches. Replicas with the same result share the work
 * and the memory.
 */
export class BatchRewriter {
  readonly #store: BatchStore
  readonly #read = new Map<number, CleanableBatch>()
  readonly #written = new Map<string, number>()

  constructor(store: BatchStore) {
    this.#store = store
  }

  read(replica: Replica, end: number): readonly CleanableBatch[] {
    return Array.from(this.#store.batchesOf(replica, end), ({ value, bytes }) =>
      cached(this.#read, value, () => toCleanerBatch(decodeBatch(bytes), value)),
    )
  }

  /**
   * Stores a batch that the cleaner has changed, under a new number. The cleaner returns an unchanged batch as the same
   * object.
   */
  write(replica: Replica, batch: CleanableBatch): CleanableBatch {
    if (this.#read.get(batch.value) === batch) return batch
    const offsets = batch.records.map(({ offset }) => offset)
    const value = cached(this.#written, `${batch.value} ${batch.deleteHorizon} ${offsets}`, () => {
      const { bytes, count } = this.#store.batchAt(replica, Math.max(batch.first, replica.logStart))
      const left = filterBatch(decodeBatch(bytes), new Set(offsets), batch.deleteHorizon)
      return this.#store.add(writeBatches([left]), count, left.maxTimestamp)
    })
    return { ...batch, value }
  }
}

const decodeBatch = (bytes: Buffer): WireBatch => readBatches(bytes)[0] as WireBatch

/**
 * The cleaner only needs to know whether a record is a tombstone. So each record's value becomes `true` or null, and a
 * pass does not hold a whole log decompressed. The batch's own `value` is its number in the store.
 */
function toCleanerBatch(batch: WireBatch, value: number): CleanableBatch {
  const { firstOffset, lastOffset, records, producer, kind, deleteHorizon } = batch
  return {
    value,
    first: firstOffset,
    last: lastOffset,
    records: records.map((one) => ({
      offset: one.offset,
      key: one.key?.toString("latin1") ?? null,
      value: one.value && true,
    })),
    ...(producer.id >= 0 && {
      producer: { id: `${producer.id}`, epoch: producer.epoch, isTransactional: kind !== "plain" },
    }),
    ...(!isData(batch) && { marker: kind === "abort" ? kind : "commit" }),
    ...(deleteHorizon !== undefined && { deleteHorizon }),
  }
}

/** An empty batch keeps its time, but neither its compression nor its horizon (MemoryRecords.filterTo). */
function filterBatch(batch: WireBatch, offsets: ReadonlySet<number>, deleteHorizon: number | undefined): WireBatch {
  const records = batch.records.filter(({ offset }) => offsets.has(offset))
  return records.length === 0
    ? { ...batch, records, compression: "none", deleteHorizon: undefined }
    : { ...batch, records, maxTimestamp: largestTime(records), deleteHorizon }
}
