import type { Behaviour } from "../config.ts"
import type { DeletedBatch, ProducerStamp, Replica } from "../state.ts"

/**
 * The number of batches of each producer that a leader remembers, to recognize a retry
 * (ProducerStateEntry.NUM_BATCHES_TO_RETAIN).
 */
const batchesRetained = 5

/** Whether a leader appends a numbered record, has it already at an offset, or refuses it. */
export type SequenceCheck =
  | { readonly append: true }
  | { readonly duplicateOf: number }
  | { readonly error: "OUT_OF_ORDER_SEQUENCE_NUMBER" | "INVALID_PRODUCER_EPOCH" | "UNKNOWN_PRODUCER_ID" }

/** A log, with the batches that were deleted from it and that the broker remembers. */
type Log = Pick<Replica, "log" | "deletedBatches">

/**
 * Checks the sequence number of a record. The leader knows a producer from its log only: from the last batches in the
 * producer's latest epoch. So this knowledge moves with truncation and with leadership. If the log has never had anything of the
 * producer, any number is accepted. Before KAFKA-7190, brokers forgot a producer with its records, and expected 0.
 * Source: UnifiedLog.analyzeAndValidateProducerState, ProducerAppendInfo.checkProducerEpoch and checkSequence,
 * ProducerStateEntry.findDuplicateBatch.
 */
export function checkSequence(
  replica: Log,
  { id, epoch, sequence }: ProducerStamp,
  behaviour: Pick<Behaviour, "producerState" | "sequenceGap" | "firstBatch">,
): SequenceCheck {
  const { lastEpoch, batches } = stateOf(replica, id)
  if (replica.log.length === 0 && sequence !== 0 && beginsAtZero(behaviour))
    return { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }
  if (lastEpoch === null)
    return refusesUnknownProducers(behaviour) && sequence !== 0 ? { error: "UNKNOWN_PRODUCER_ID" } : { append: true }
  const same = lastEpoch === epoch ? batches.find((batch) => batch.sequence === sequence) : undefined
  if (same !== undefined) return { duplicateOf: same.offset }
  if (epoch < lastEpoch) return { error: "INVALID_PRODUCER_EPOCH" }
  const expected = epoch === lastEpoch ? (batches[0]?.sequence ?? -1) + 1 : 0
  if (sequence > expected && acceptsGaps(behaviour)) return { append: true }
  return sequence === expected ? { append: true } : { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }
}

/** The latest epoch of a producer in a log, and its last batches in that epoch, newest first. */
function stateOf({ log, deletedBatches = [] }: Log, id: string) {
  const batches: { readonly sequence: number; readonly offset: number }[] = []
  let lastEpoch: number | null = null
  for (let offset = log.length - 1; offset >= 0 && batches.length < batchesRetained; offset -= 1) {
    const producer = log[offset]?.producer
    if (producer?.id !== id) continue
    lastEpoch ??= producer.epoch
    if (producer.epoch !== lastEpoch) break
    batches.push({ sequence: producer.sequence, offset })
  }
  for (const { epoch, sequence, offset } of deletedBatches.filter((batch) => batch.id === id).reverse()) {
    lastEpoch ??= epoch
    if (epoch !== lastEpoch || batches.length === batchesRetained) break
    batches.push({ sequence, offset })
  }
  return { lastEpoch, batches }
}

/** The last batches of each producer, of those given from the oldest to the newest. */
export const lastBatches = (batches: readonly DeletedBatch[]): DeletedBatch[] =>
  batches.filter(({ id }, at) => batches.slice(at).filter((later) => later.id === id).length <= batchesRetained)

/** Older brokers took only sequence number 0 from a producer that they did not know. */
const refusesUnknownProducers = ({ producerState }: Pick<Behaviour, "producerState">): boolean =>
  producerState === "refused"

/** Wrong: a later batch can overtake one that was lost. */
const acceptsGaps = ({ sequenceGap }: Pick<Behaviour, "sequenceGap">): boolean => sequenceGap === "accepted"

/** A fix that no release has (KAFKA-15591): a log that never had a record takes only sequence number 0. */
const beginsAtZero = ({ firstBatch }: Pick<Behaviour, "firstBatch">): boolean => firstBatch === "fromZero"
