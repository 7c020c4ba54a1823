import { skipGap } from "../../src/model/broker/replica/gaps.ts"
import type { Replica } from "../../src/model/broker/replica/state.ts"
import type { TxnMarker } from "../../src/model/transactions/entries.ts"
import { invariant } from "../../src/support/errors.ts"
import { ByteWriter } from "../wire/bytes.ts"
import { newBatch } from "../wire/kafka/records/batch.ts"
import { placeBatch } from "../wire/kafka/records/produced.ts"
import { writeBatches } from "../wire/kafka/records.ts"

export interface BatchStoreEntry {
  readonly bytes: Buffer
  readonly count: number
  readonly maxTimestamp: number
  /** The memory that it takes, with its entries in the model. */
  readonly size: number
}

/** About what the objects of a batch, and those of each record, take on three brokers. */
const overhead = { batch: 600, record: 160 }

/** The bytes of all record batches. The model's logs hold only the number of each batch. */
export class BatchStore {
  readonly limit: number
  readonly #batches = new Map<number, BatchStoreEntry>()
  /** Gives the numbers of the batches that the model still refers to. All others are garbage. */
  readonly #live: () => ReadonlySet<unknown>
  #number = 0
  #used = 0
  #mayHaveGarbage = false
  /** With more memory in use, it is worth looking for garbage. */
  #tidyAbove = 0

  constructor(limit: number, live: () => ReadonlySet<unknown>) {
    this.limit = limit
    this.#live = live
  }

  /** The bytes that records can still take. */
  get free(): number {
    return Math.max(0, Math.floor(this.limit - this.#used))
  }

  hasRoom(bytes: Buffer, count: number): boolean {
    const fits = (): boolean => this.#used + sizeOf(bytes, count) <= this.limit
    if (!fits() && this.#mayHaveGarbage) this.#collect()
    return fits()
  }

  /** Returns the number of the batch. */
  add(bytes: Buffer, count: number, maxTimestamp: number): number {
    const size = sizeOf(bytes, count)
    this.#number += 1
    this.#used += size
    this.#batches.set(this.#number, { bytes, count, maxTimestamp, size })
    this.#mayHaveGarbage = true
    return this.#number
  }

  /** Stores the control batch of a commit or abort marker, and returns its number. */
  addMarker({ producerId, producerEpoch, result, coordinatorEpoch }: TxnMarker): number {
    // A marker's value is its version, 0, and the coordinator's epoch.
    const record = {
      timestamp: Date.now(),
      value: new ByteWriter().number("int16", 0).number("int32", coordinatorEpoch).done(),
    }
    const producer = { id: BigInt(producerId), epoch: producerEpoch, sequence: -1 }
    return this.add(writeBatches([newBatch([record], { kind: result, producer })]), 1, record.timestamp)
  }

  /** The batch that holds an offset of a log. Its bytes get the first offset and the leader epoch that it has in this log. */
  batchAt({ log }: Replica, offset: number): BatchStoreEntry & Readonly<Record<"first" | "epoch" | "value", number>> {
    const entry = log[offset]
    const batch = entry && this.#batches.get(entry.value)
    invariant(entry && batch, "a log names a batch that is not stored")
    const first = offset - (entry.offsetDelta ?? 0)
    const { epoch, value } = entry
    const { count, maxTimestamp, size } = batch
    return { bytes: placeBatch(batch.bytes, first, epoch), count, maxTimestamp, size, first, epoch, value }
  }

  /** The batches of a log between two offsets. */
  *batchesOf(replica: Replica, end: number, start = 0): Iterable<ReturnType<BatchStore["batchAt"]>> {
    for (let offset = skipGap(replica, Math.max(start, replica.logStart)); offset < end;) {
      const batch = this.batchAt(replica, offset)
      offset = skipGap(replica, batch.first + batch.count)
      yield batch
    }
  }

  /** Says that some batches may have been deleted. */
  noteGarbage(): void {
    this.#mayHaveGarbage = true
    this.#tidyAbove = 0
  }

  /**
   * Frees deleted and rejected batches long before the limit is reached: after `noteGarbage`, or when the used memory
   * has doubled.
   */
  tidy(): void {
    if (this.#used > this.#tidyAbove) this.#collect()
  }

  /** Drops the batches that no log and no message names. */
  #collect(): void {
    const named = this.#live()
    for (const [number, { size }] of this.#batches)
      if (!named.has(number)) {
        this.#batches.delete(number)
        this.#used -= size
      }
    this.#mayHaveGarbage = false
    this.#tidyAbove = 2 * this.#used
  }
}

const sizeOf = (bytes: Buffer, count: number): number => bytes.length + overhead.batch + count * overhead.record
