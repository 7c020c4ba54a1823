import type { Kafka } from "../../../src/model/broker/config.ts"
import { isGap } from "../../../src/model/broker/replica/gaps.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { findFirstKept } from "../../../src/model/broker/sparse-log.ts"
import { isWritten, type TxnLogEntries } from "../../../src/model/transactions/entries.ts"

export interface AbortedTransaction {
  readonly producerId: number
  readonly firstOffset: number
  readonly markerOffset: number
  /** The last stable offset after its marker. No later abort concerns a record below it. */
  readonly stableAfter: number
}

/**
 * The open and aborted transactions of a log, and its last stable offset. A search computes these from the whole log
 * each time (`stable-offset.ts`). A served log is too long for that, so this index reads only the entries that the high
 * watermark has passed since the last call (TransactionIndex).
 */
export class TransactionIndex {
  /** The first offset of each producer's open transaction, the oldest first. */
  readonly #open = new Map<number, number>()
  #aborted: AbortedTransaction[] = []
  /** The offset up to which the log has been read. */
  #end = 0
  /** The entry before `#end`. If the log has another one there, it was truncated. */
  #last: unknown

  /** Reads the log up to the high watermark. It begins again if the log was truncated below what it has read. */
  advance(entries: TxnLogEntries, highWatermark: number): this {
    if (highWatermark < this.#end || entries[this.#end - 1] !== this.#last) {
      this.#open.clear()
      this.#aborted.length = 0
      this.#end = 0
    }
    // A cleaned log begins with a hole, which `findFirstKept` skips.
    if (this.#end === 0) this.#end = Math.min(findFirstKept(entries), highWatermark)
    while (this.#end < highWatermark) {
      const offset = this.#end
      const content = entries[offset]?.content
      this.#end += 1
      if (isWritten(content) && !isGap(entries[offset]) && !this.#open.has(content.producerId))
        this.#open.set(content.producerId, offset)
      if (content?.kind !== "marker") continue
      const { producerId, result } = content
      const firstOffset = this.#open.get(producerId)
      this.#open.delete(producerId)
      if (result === "abort" && firstOffset !== undefined)
        this.#aborted.push({ producerId, firstOffset, markerOffset: offset, stableAfter: this.lastStableOffset })
    }
    this.#last = entries[this.#end - 1]
    return this
  }

  /** After compaction, it keeps the aborts with these markers, and goes on in the cleaned log. */
  keepOnly(markerOffsets: ReadonlySet<number>, log: Replica["log"]): void {
    this.#aborted = this.#aborted.filter(({ markerOffset }) => markerOffsets.has(markerOffset))
    this.#last = log[this.#end - 1]
  }

  get lastStableOffset(): number {
    return this.#open.values().next().value ?? this.#end
  }

  /** Those that overlap the offsets from `start` to below `end` (TransactionIndex.collectAbortedTxns). */
  abortedBetween(start: number, end: number): readonly AbortedTransaction[] {
    const found: AbortedTransaction[] = []
    const first = this.#aborted.findLastIndex(({ markerOffset }) => markerOffset < start) + 1
    for (const one of this.#aborted.slice(first)) {
      if (one.firstOffset < end) found.push(one)
      if (one.stableAfter >= end) break
    }
    return found
  }
}

const indexes = new WeakMap<Replica["log"], TransactionIndex>()

export function transactionIndexOf(replica: Replica): TransactionIndex {
  const index = indexes.get(replica.log) ?? new TransactionIndex()
  indexes.set(replica.log, index)
  return index.advance(replica.log as TxnLogEntries, replica.highWatermark)
}

export const stableEndOf = (replica: Replica): number =>
  Math.max(replica.logStart, transactionIndexOf(replica).lastStableOffset)

/**
 * A copy of the brokers' configuration in which fetches end at the last stable offset, for `read_committed`. It drops
 * no aborted records, because a real consumer does that itself.
 */
export const withReadCommitted = (kafka: Kafka): Kafka => ({
  ...kafka,
  transactions: { internalTopics: {}, fetchEnd: stableEndOf, isDropped: () => false },
})
