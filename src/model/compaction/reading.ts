import { type AbortedRange, type KeyedBatch, type KeyedRecord, markerIn } from "./batch.ts"
import type { CompactionRules } from "./behaviour.ts"
import { batchesFrom, type CompactedLog, lastStableOffset, producersOf } from "./log.ts"

/** A read_committed consumer that builds a table, as Kafka Streams does from a changelog. */
export interface TableReader {
  readonly position: number
  readonly received: readonly KeyedRecord[]
}

export const newTableReader = (position: number): TableReader => ({ position, received: [] })

/** The consumer after one fetch of up to `most` batches. If retention has overtaken it, it drops its table and starts again. */
export function applyFetch(
  rules: CompactionRules,
  log: CompactedLog,
  reading: TableReader,
  most?: number,
): TableReader {
  if (reading.position < log.start) return newTableReader(log.start)
  const end = lastStableOffset(log)
  const batches = batchesFrom(log, reading.position).filter(({ first }) => first < end)
  const aborted = producersOf(log).aborted.filter(({ last }) => last >= reading.position)
  return applyResponse(rules, reading, batches.slice(0, most), aborted)
}

/** The client skips a producer's batches from the start of an aborted transaction to its next abort marker (CompletedFetch). */
function applyResponse(
  rules: CompactionRules,
  { position, received }: TableReader,
  batches: readonly KeyedBatch[],
  aborted: readonly AbortedRange[],
): TableReader {
  for (const batch of batches) {
    const hasBegun = ({ producer, first }: AbortedRange): boolean =>
      producer === batch.producer?.id && first <= batch.last
    if (batch.marker && !markerIn(batch) && rules.emptyMarkers === "fatal") break
    if (markerIn(batch) === "abort") aborted = aborted.filter((range) => !hasBegun(range))
    if (!batch.marker && !aborted.some(hasBegun))
      received = [...received, ...batch.records.filter(({ offset }) => offset >= position)]
    const last = rules.nextOffset === "afterBatch" ? batch.last : batch.records.at(-1)?.offset
    position = last === undefined ? position : last + 1
  }
  return { position, received }
}
