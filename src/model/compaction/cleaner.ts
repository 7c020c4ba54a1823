import type { AbortedRange, KeyedBatch, KeyedRecord } from "./batch.ts"
import type { CleanerRules } from "./behaviour.ts"
import type { ProducerSnapshot } from "./producers.ts"
import { TransactionScan } from "./transaction-scan.ts"

/* Kafka's log cleaner, as a function of one replica's batches. The model `compaction` and a served cluster both use it. */

/** One pass over a log. Its producers and its aborted transactions are those of the whole log. */
export interface CleanerPass extends ProducerSnapshot {
  /** Where the previous pass has ended. */
  readonly dirtyFrom: number
  /** The base offset of the first segment that is not cleaned. */
  readonly end: number
  /** Where the offset map is full, if that is before `end`. The next pass begins there. */
  readonly mapEnd?: number
  readonly highWatermark: number
  readonly now: number
  /** The delete horizon for a batch that needs one: `now` plus delete.retention.ms. */
  horizonFor(batch: KeyedBatch): number | undefined
}

interface Limits {
  readonly highWatermark: number
  /** Where the oldest transaction begins whose marker is not committed, or else the log end. */
  readonly firstUnstable: number
}

/** The cleaner leaves the segment of this offset alone, and the active one (LogCleanerManager.cleanableOffsets). */
export function cleanableEnd(rules: CleanerRules, { highWatermark, firstUnstable }: Limits): number {
  if (rules.cleanableEnd === "lastStableOffset") return Math.min(highWatermark, firstUnstable)
  return rules.cleanableEnd === "highWatermark" ? highWatermark : firstUnstable
}

/** A log and its transaction index after a pass (Cleaner.doClean). A batch that does not change stays the same object. */
export function cleanBatches<B extends KeyedBatch>(
  rules: CleanerRules,
  batches: readonly B[],
  pass: CleanerPass,
): { readonly batches: readonly B[]; readonly aborted: readonly AbortedRange[] } {
  const latest = buildOffsetMap(rules, batches, pass)
  const scan = new TransactionScan(pass.aborted.filter((range) => !overlooks(rules, pass, range)))
  // Returns what is left of a batch, or [] if it goes. With the old `markers: bySegment`, the scan forgets earlier data at each
  // marker. A batch that keeps a tombstone or an obsolete marker gets a delete horizon, unless it has one.
  function clean(batch: B): B | [] {
    if (batch.first >= pass.end) return batch
    if (batch.marker && rules.markers === "bySegment") scan.forgetData()
    const isObsolete = scan.isObsolete(batch)
    const records = retainRecords(rules, batch, isObsolete, latest, pass)
    if (records.length === 0) return staysEmpty(rules, batch, pass) ? toEmptyBatch(batch) : []
    const awaitsRemoval = records.some(({ value }) => value === null || isObsolete)
    const deleteHorizon = awaitsRemoval && batch.deleteHorizon === undefined ? pass.horizonFor(batch) : undefined
    if (deleteHorizon !== undefined) return { ...batch, records, deleteHorizon }
    return records.length === batch.records.length ? batch : { ...batch, records }
  }
  return {
    batches: batches.flatMap(clean),
    aborted: [...scan.stillAborted, ...pass.aborted.filter(({ last }) => last >= pass.end)],
  }
}

/** An empty batch has no delete horizon (DefaultRecordBatch.writeEmptyHeader). */
function toEmptyBatch<B extends KeyedBatch>(batch: B): B {
  const { deleteHorizon: _, ...header }: KeyedBatch = batch
  return batch.records.length === 0 ? batch : ({ ...header, records: [] } as KeyedBatch as B)
}

type OffsetMap = ReadonlyMap<string | null, number>

/** The latest offset of each key in the dirty section (Cleaner.buildOffsetMap). */
function buildOffsetMap(rules: CleanerRules, batches: readonly KeyedBatch[], pass: CleanerPass): OffsetMap {
  const { dirtyFrom, end, mapEnd = end, aborted } = pass
  const scan = new TransactionScan(aborted.filter(({ last }) => last >= dirtyFrom))
  const latest = new Map<string | null, number>()
  for (const batch of batches.filter(({ first, last }) => last >= dirtyFrom && first < mapEnd)) {
    const isObsolete = scan.isObsolete(batch)
    if (batch.marker || (isObsolete && rules.offsetMap === "withoutAborted")) continue
    for (const { key, offset } of batch.records) latest.set(key, offset)
  }
  return latest
}

/**
 * The records of a batch that stay (Cleaner.shouldRetainRecord). `isObsolete` means aborted data, which goes at once,
 * or a marker whose transaction has no batch left, which goes at its delete horizon. Of other data, only the latest
 * record of each key stays.
 */
function retainRecords(
  rules: CleanerRules,
  { records, marker, first, deleteHorizon }: KeyedBatch,
  isObsolete: boolean,
  latest: OffsetMap,
  { now, end, mapEnd = end }: CleanerPass,
): readonly KeyedRecord[] {
  const isDue = deleteHorizon !== undefined && deleteHorizon <= now
  const isLatest = ({ key, offset }: KeyedRecord): boolean => offset >= (latest.get(key) ?? offset)
  if (isObsolete && (!marker || isDue)) return []
  if (first >= mapEnd) return records
  if (marker) return records.filter((record) => isLatest(record) || rules.markerKeys === "ignored")
  return records.filter(
    (record) => record.key !== null && isLatest(record) && (record.value !== null || keepsTombstone(rules, isDue)),
  )
}

/**
 * Whether a batch without records stays as an empty one. A producer's last batch does, because it has the sequence
 * number and the epoch. If the producer has no data batch in its epoch (`lastData` is null), its marker stays instead.
 * The last committed batch stays too, so that readers get past the gap before it.
 */
function staysEmpty(rules: CleanerRules, { producer, marker, last }: KeyedBatch, pass: CleanerPass): boolean {
  const known = producer && pass.producers[producer.id]
  const isLastOfProducer =
    known?.lastData === null ? marker !== undefined && producer?.epoch === known.epoch : known?.lastData === last
  return (isLastOfProducer && rules.producerBatch === "kept") || last + 1 === findKeptEnd(rules, pass)
}

/** Where the batch ends that stays for readers. From KAFKA-17076 until KAFKA-20452, each pass kept its own last batch. */
function findKeptEnd({ lastBatch }: CleanerRules, { highWatermark, end }: CleanerPass): number | undefined {
  if (lastBatch === "atHighWatermark") return highWatermark
  return lastBatch === "kept" ? end : undefined
}

const keepsTombstone = ({ tombstones }: CleanerRules, isDue: boolean): boolean =>
  tombstones === "afterRetention" ? !isDue : tombstones === "never"

/** Before KAFKA-13727, the cleaner did not look up the aborted transactions in the rest of a partly cleaned segment. */
const overlooks = (rules: CleanerRules, { mapEnd }: CleanerPass, { first }: AbortedRange): boolean =>
  mapEnd !== undefined && first >= mapEnd && rules.partialIndex === "cleanedPart"
