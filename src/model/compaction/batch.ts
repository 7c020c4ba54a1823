import type { TxnResult } from "../transactions/entries.ts"

/** A null value is a tombstone. */
export interface KeyedRecord {
  readonly offset: number
  readonly key: string | null
  readonly value: unknown
}

/** A record batch. The cleaner can remove any of its records, even all, but its first and last offset stay. */
export interface KeyedBatch {
  readonly first: number
  readonly last: number
  readonly records: readonly KeyedRecord[]
  readonly producer?: { readonly id: string; readonly epoch: number; readonly isTransactional: boolean }
  /** Only in a control batch, whose one record is the marker. */
  readonly marker?: TxnResult
  /** From this time on, the cleaner may remove its tombstones or its marker (KIP-534). Followers replicate it. */
  readonly deleteHorizon?: number
}

/** An entry of the transaction index. `last` is the offset of the abort marker. */
export interface AbortedRange {
  readonly producer: string
  readonly first: number
  readonly last: number
}

/** An empty control batch has lost its marker, and ends no transaction. */
export const markerIn = ({ marker, records }: KeyedBatch): TxnResult | undefined =>
  records.length > 0 ? marker : undefined
