import { type AbortedRange, type KeyedBatch, markerIn } from "./batch.ts"

/** Follows the transactions while the cleaner reads a log from left to right (CleanedTransactionMetadata). */
export class TransactionScan {
  /** The aborted transactions that still have a batch, for the new transaction index. */
  readonly stillAborted: AbortedRange[] = []
  /** The aborted transactions that the scan has not reached yet, the latest first. */
  readonly #ahead: AbortedRange[]
  /** By producer, the aborted transaction that the scan is within. */
  readonly #aborting = new Map<string, AbortedRange>()
  /** The producers that have had a data batch since their last marker, by the outcome of that transaction. */
  readonly #withData = { commit: new Set<string>(), abort: new Set<string>() }

  constructor(aborted: readonly AbortedRange[]) {
    this.#ahead = aborted.toSorted((a, b) => b.first - a.first)
  }

  /**
   * Whether the next batch is aborted data, or a marker whose transaction has no batch left. Call it once for each
   * batch, in order, because it advances the scan.
   */
  isObsolete(batch: KeyedBatch): boolean {
    this.#reach(batch.last)
    if (!batch.producer?.isTransactional) return false
    const { id } = batch.producer
    const range = this.#aborting.get(id)
    if (batch.marker === undefined) {
      this.#withData[range ? "abort" : "commit"].add(id)
      return range !== undefined
    }
    const marker = markerIn(batch)
    const hasData = marker !== undefined && this.#withData[marker].delete(id)
    if (marker === "abort") this.#aborting.delete(id)
    if (marker === "abort" && hasData && range) this.stillAborted.push(range)
    return !hasData
  }

  /** Before KAFKA-8351, this happened at each segment. */
  forgetData(): void {
    for (const producers of Object.values(this.#withData)) producers.clear()
  }

  #reach(offset: number): void {
    for (let next = this.#ahead.at(-1); next && next.first <= offset; next = this.#ahead.at(-1)) {
      if (!this.#aborting.has(next.producer)) this.#aborting.set(next.producer, next)
      this.#ahead.pop()
    }
  }
}
