import type { BrokerBehaviour } from "../config.ts"
import type { ProducerStamp } from "../state.ts"
import { findDuplicateBatch, nextSequence, type ProducersLog, producerState } from "./producer-state.ts"

/** Whether a leader appends a numbered record, has it already at an offset, or rejects it. */
export type SequenceCheck =
  | { readonly append: true }
  | { readonly duplicateOf: number }
  | {
      readonly error:
        | "OUT_OF_ORDER_SEQUENCE_NUMBER"
        | "INVALID_PRODUCER_EPOCH"
        | "UNKNOWN_PRODUCER_ID"
        | "INVALID_TXN_STATE"
    }

/**
 * Checks the sequence number of an idempotent producer's batch of `count` records. If the log has never had anything of the producer,
 * any number is accepted. Before KAFKA-7190, brokers forgot a producer with its records, and expected 0.
 * Source: UnifiedLog.analyzeAndValidateProducerState, ProducerAppendInfo.checkProducerEpoch and checkSequence.
 */
export function checkSequence(
  replica: ProducersLog,
  { id, epoch, sequence }: ProducerStamp,
  behaviour: Pick<BrokerBehaviour, "producerState" | "sequenceGap" | "firstBatch">,
  count = 1,
): SequenceCheck {
  const known = producerState<object>(replica, id)
  if (replica.log.length === 0 && sequence !== 0 && beginsAtZero(behaviour))
    return { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }
  if (known === null)
    return refusesUnknownProducers(behaviour) && sequence !== 0 ? { error: "UNKNOWN_PRODUCER_ID" } : { append: true }
  const duplicateOf = findDuplicateBatch(known, { epoch, sequence, count })
  if (duplicateOf !== undefined) return { duplicateOf }
  if (epoch < known.producerEpoch) return { error: "INVALID_PRODUCER_EPOCH" }
  const expected = nextSequence(known, epoch)
  if (sequence > expected && acceptsGaps(behaviour)) return { append: true }
  if (sequence !== expected) return { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }
  // The producer has an open transaction in this partition, so it may not write outside of it.
  return known.isOpen ? { error: "INVALID_TXN_STATE" } : { append: true }
}

/** Older brokers took only sequence number 0 from a producer that they did not know. */
const refusesUnknownProducers = ({ producerState }: Pick<BrokerBehaviour, "producerState">): boolean =>
  producerState === "refused"

/** A mutant: a later batch can overtake one that was lost. */
const acceptsGaps = ({ sequenceGap }: Pick<BrokerBehaviour, "sequenceGap">): boolean => sequenceGap === "accepted"

/** A fix that no release has (KAFKA-15591): a log that never had a record takes only sequence number 0. */
const beginsAtZero = ({ firstBatch }: Pick<BrokerBehaviour, "firstBatch">): boolean => firstBatch === "fromZero"
