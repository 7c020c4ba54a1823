import type { KeyedBatch, KeyedRecord } from "../../src/model/compaction/batch.ts"
import type { CompactionConfig } from "../../src/model/compaction/config.ts"
import type { CompactedLog } from "../../src/model/compaction/log.ts"
import { applyFetch, newTableReader, type TableReader } from "../../src/model/compaction/reading.ts"
import { type CompactedPartition, logOf } from "../../src/model/compaction/state.ts"
import { memoizeOn } from "../../src/model/memoized.ts"

/* The two sides that properties compare: all records ever written, and the records that consumers get after compaction. */

type RecordOutcome = "committed" | "aborted" | "open"

/** The marker that has ended the transaction of a data batch. */
export const findMarker = (written: readonly KeyedBatch[], batch: KeyedBatch): KeyedBatch | undefined =>
  written.find(({ marker, first, producer }) => marker && first > batch.last && producer?.id === batch.producer?.id)

/** The fate of a data batch. It is `open` until it is committed in the log, and its transaction's marker too. */
function outcomeOf(written: readonly KeyedBatch[], committed: number, batch: KeyedBatch): RecordOutcome {
  const decisive = batch.producer?.isTransactional ? findMarker(written, batch) : batch
  if (decisive === undefined || decisive.last >= committed) return "open"
  return decisive.marker === "abort" ? "aborted" : "committed"
}

const groupByOutcome = memoizeOn((written: readonly KeyedBatch[], committed) => {
  const records: Record<RecordOutcome, KeyedRecord[]> = { committed: [], aborted: [], open: [] }
  for (const batch of written) if (!batch.marker) records[outcomeOf(written, committed, batch)].push(...batch.records)
  return records
})

export const listRecordsByOutcome = (
  { written, history }: CompactedPartition,
  outcome: RecordOutcome,
): readonly KeyedRecord[] => groupByOutcome(written, history.committed)[outcome]

/** How far a read_committed consumer must get. */
export const stableEnd = (state: CompactedPartition): number =>
  Math.min(state.history.committed, listRecordsByOutcome(state, "open")[0]?.offset ?? Number.POSITIVE_INFINITY)

/** The last record of each key. */
export const buildKeyTable = (records: readonly KeyedRecord[]): ReadonlyMap<KeyedRecord["key"], KeyedRecord> =>
  new Map(records.map((record) => [record.key, record]))

export interface CompactionReader extends TableReader {
  readonly reader: string
  /** Whether it has taken longer than delete.retention.ms to reach an offset. */
  wasLateFor(offset: number): boolean
}

/** A log once its replica has learned the high watermark. */
const committedLog = memoizeOn(
  (log: CompactedLog, highWatermark): CompactedLog =>
    log.highWatermark === highWatermark ? log : { ...log, highWatermark },
)

/** What a new consumer would get from each in-sync replica. Any of them can become the leader. */
export function newReadersFor({
  compaction,
}: CompactionConfig): (state: CompactedPartition) => readonly CompactionReader[] {
  const readerOf = memoizeOn(
    (log: CompactedLog, broker): CompactionReader => ({
      ...applyFetch(compaction, log, newTableReader(log.start)),
      reader: `a reader of broker ${broker}`,
      wasLateFor: () => false,
    }),
  )
  return (state) => state.isr.map((id) => readerOf(committedLog(logOf(state, id), state.history.committed), id))
}

/** The consumer that reads while the logs change, if it has started. */
export function runningReaders({ consumer, history }: CompactedPartition): readonly CompactionReader[] {
  const wasLateFor = (offset: number): boolean => history.overdue.some(({ from, to }) => from <= offset && offset < to)
  return consumer ? [{ ...consumer, reader: "the consumer", wasLateFor }] : []
}

/** The running consumer, if a fetch of one batch gets it no further. */
export const findStuckConsumer = (
  { compaction }: CompactionConfig,
  state: CompactedPartition,
): readonly CompactionReader[] =>
  runningReaders(state).filter(
    (one) =>
      applyFetch(compaction, committedLog(logOf(state), state.history.committed), one, 1).position === one.position,
  )

export interface WrongKey {
  readonly reader: CompactionReader
  readonly latest: KeyedRecord
  readonly found: unknown
}

/** The keys that a reader has wrong once it has reached the end. Retention may delete a key's latest value, and with it the key. */
export function findWrongKeys(state: CompactedPartition, reader: CompactionReader): readonly WrongKey[] {
  if (reader.position < stableEnd(state)) return []
  const table = buildKeyTable(reader.received)
  return [...buildKeyTable(listRecordsByOutcome(state, "committed")).values()].flatMap((latest) => {
    const found = table.get(latest.key)?.value ?? null
    const hasExpired = found === null && latest.offset < state.history.deletedBelow
    return found === latest.value || hasExpired || latest.offset >= reader.position ? [] : { reader, latest, found }
  })
}
