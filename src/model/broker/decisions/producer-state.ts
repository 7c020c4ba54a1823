/**
 * What a broker knows about each producer: its epoch, its last five batches and its open transaction. A leader needs
 * this to recognize a retry and to check the next sequence number. Kafka maintains this state as it appends. The model
 * computes it from the log when it is needed, and from `deletedBatches` for the records that retention has deleted.
 *
 * The entry of an idempotent producer has its numbers in `producer`, and that of a transaction has them in `content`. A
 * batch takes one entry for each record, and `offsetDelta` is the entry's position in its batch.
 */
import { findFirstKept } from "../sparse-log.ts"
import type { DeletedBatch, ReplicaLogEntry } from "../state.ts"

/** How many batches of each producer a broker remembers, to recognise a retry (ProducerStateEntry.NUM_BATCHES_TO_RETAIN). */
export const batchesRetained = 5

/** Sequence numbers are signed 32-bit integers, and wrap around to 0. */
export const sequenceModulus = 2 ** 31

/** A batch as its producer has numbered it. `sequence` is that of its first record, and the others follow without a gap. */
export interface SequencedBatch {
  readonly epoch: number
  readonly sequence: number
  readonly count: number
}

/** What a replica knows about one producer, idempotent or transactional (ProducerStateEntry). */
export interface ProducerState<Marker = object> {
  readonly producerEpoch: number
  /** The last batches of that epoch, the newest first, each with the offset of its first record. */
  readonly batches: readonly (SequencedBatch & { readonly offset: number })[]
  /** Whether a transaction is open. Its first record opens it, and any marker of the producer closes it. */
  readonly isOpen: boolean
  readonly lastMarker: (Marker & { readonly offset: number }) | null
}

/** What a broker reads of a transaction's entry. A marker has no sequence number. */
interface Header {
  readonly producerId?: number
  readonly producerEpoch: number
  readonly sequence?: number
  /** Set if the replica has expired the producer here, so that this entry and all earlier ones no longer count. */
  readonly isExpired?: boolean
}

export interface ProducersLog {
  readonly log: readonly (Pick<ReplicaLogEntry, "producer" | "content" | "offsetDelta"> | null)[]
  readonly deletedBatches?: readonly DeletedBatch[]
  /** The log end at which the replica last loaded a producer snapshot, after a restart or a truncation. */
  readonly snapshotOffset?: number
}

/**
 * Null if the log has never had anything of the producer. The state follows from the log alone, so it moves with truncation and
 * with leadership. The log is read backwards, only as far as the last batches and the last marker reach. Of the batches below a loaded
 * snapshot, only the last one is known (ProducerStateManager.readSnapshot).
 */
export function producerState<Marker>(
  { log, deletedBatches = [], snapshotOffset = 0 }: ProducersLog,
  id: string | number,
): ProducerState<Marker> | null {
  const batches: ProducerState["batches"][number][] = []
  // A producer outside the model can use one id both inside and outside transactions.
  const name = `${id}`
  const number = Number(id)
  let producerEpoch = -1
  let isComplete = false
  let isOpen = false
  let lastMarker: ProducerState<Marker>["lastMarker"] = null
  /** Reads the last record of a batch, or a marker. `isComplete` is set once older batches no longer matter. */
  function take(epoch: number, { sequence, isExpired }: Partial<Header>, offset: number, delta = 0): void {
    isComplete ||= isExpired === true
    if (producerEpoch < 0 && !isComplete) producerEpoch = epoch
    isComplete ||= epoch !== producerEpoch || batches.length === batchesRetained
    isComplete ||= (batches.at(-1)?.offset ?? snapshotOffset) < snapshotOffset
    if (!isComplete && sequence !== undefined)
      batches.push({ epoch, sequence: sequence - delta, count: delta + 1, offset: offset - delta })
  }
  // The loop visits only the last entry of each batch, and then skips its `offsetDelta` earlier ones. If it finds a record of a
  // transaction before it finds any marker of the producer, that transaction is open.
  const first = findFirstKept(log)
  for (let offset = log.length - 1; offset >= first && (!isComplete || (isOpen && !lastMarker)); offset -= 1) {
    const { producer, content, offsetDelta = 0 } = log[offset] ?? {}
    const header = content as (Header & Marker) | undefined
    if (producer?.id === name) take(producer.epoch, producer, offset, offsetDelta)
    else if (header?.producerId === number) {
      if (header.sequence === undefined) lastMarker ??= { ...header, offset }
      isOpen ||= lastMarker === null
      take(header.producerEpoch, header, offset, offsetDelta)
    }
    offset -= offsetDelta
  }
  for (const last of deletedBatches.filter((batch) => batch.id === name).reverse())
    take(last.epoch, last, last.offset, last.offsetDelta)
  return producerEpoch < 0 ? null : { producerEpoch, batches, isOpen, lastMarker }
}

/** The offset of a batch that the log has already. Its first and last number must both match (ProducerStateEntry.findDuplicateBatch). */
export const findDuplicateBatch = (
  known: ProducerState | null,
  { epoch, sequence, count }: SequencedBatch,
): number | undefined =>
  known?.batches.find((one) => one.epoch === epoch && one.sequence === sequence && one.count === count)?.offset

/** The number with which the next batch must begin. A new epoch begins at 0 (ProducerAppendInfo.checkSequence). */
export function nextSequence(known: ProducerState | null, epoch: number): number {
  const last = known?.batches[0]
  return last?.epoch === epoch ? (last.sequence + last.count) % sequenceModulus : 0
}

/** The last batches of each producer, of those given from the oldest to the newest. */
export function keepLastBatches(batches: readonly DeletedBatch[]): DeletedBatch[] {
  const counts = new Map<string, number>()
  return batches
    .toReversed()
    .filter(({ id }) => incrementCount(counts, id) <= batchesRetained)
    .reverse()
}

/**
 * Whether the batch that ends with this entry is part of the producer state: one of its producer's last five batches,
 * or its last marker. A cleaner must keep such an entry. Call it from the newest batch to the oldest with the same
 * `counts`, in which it counts the batches that it has seen.
 */
export function isProducerState(counts: Map<string, number>, { producer, content }: ReplicaLogEntry): boolean {
  if (producer) return incrementCount(counts, producer.id) <= batchesRetained
  if (!content) return false
  const { producerId, sequence } = content as Header
  return sequence === undefined
    ? incrementCount(counts, `marker ${producerId}`) === 1
    : incrementCount(counts, `${producerId}`) <= batchesRetained
}

function incrementCount(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1
  counts.set(key, count)
  return count
}
