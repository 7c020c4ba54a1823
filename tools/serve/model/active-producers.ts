/**
 * The producer state of a replica in a served cluster. It is not stored, but computed from the log and from the deleted
 * batches that the replica remembers. To expire a producer, its last entry in the log is marked `isExpired`.
 */
import type { Draft } from "immer"
import { sequenceModulus } from "../../../src/model/broker/decisions/producer-state.ts"
import type { DeletedBatch, Replica } from "../../../src/model/broker/replica/state.ts"
import { findFirstKept } from "../../../src/model/broker/sparse-log.ts"
import { isWritten, type TxnLogContent, type TxnMarker } from "../../../src/model/transactions/entries.ts"

/** What an operator can see of a producer at one replica. −1 stands for none. */
export interface ActiveProducer {
  producerEpoch: number
  lastSequence: number
  /** Where its last batch begins. */
  lastOffset: number
  /** Where its last data batch of that epoch ends. */
  lastData: number | null
  /** The coordinator epoch in its last marker. */
  coordinatorEpoch: number
  currentTxnStartOffset: number
}

type Stamp = Partial<Pick<DeletedBatch, "sequence" | "isExpired">>

const unknown: ActiveProducer = {
  producerEpoch: -1,
  lastSequence: -1,
  lastOffset: -1,
  lastData: null,
  coordinatorEpoch: -1,
  currentTxnStartOffset: -1,
}

/** All producers of a log by their ids, in one pass (UnifiedLog.activeProducers). */
export function readActiveProducers({
  log,
  deletedBatches = [],
}: Replica): ReadonlyMap<string, Readonly<ActiveProducer>> {
  const producers = new Map<string, ActiveProducer>()
  /**
   * Updates a producer from the last entry of a batch, which is at offset `at` and `delta` offsets after the first. A
   * marker has no sequence number.
   */
  function note(
    id: string,
    producerEpoch: number,
    { sequence, isExpired }: Stamp,
    at: number,
    delta = 0,
  ): ActiveProducer {
    const known = producers.get(id) ?? { ...unknown }
    if (isExpired) producers.delete(id)
    else producers.set(id, known)
    if (sequence !== undefined) Object.assign(known, { lastSequence: sequence % sequenceModulus, lastData: at })
    else if (producerEpoch !== known.producerEpoch) Object.assign(known, { lastSequence: -1, lastData: null })
    return Object.assign(known, { producerEpoch, lastOffset: at - delta })
  }
  for (const batch of deletedBatches) note(batch.id, batch.epoch, batch, batch.offset, batch.offsetDelta)
  // `isWritten` means a record or an offset of a transaction, as opposed to a marker or a coordinator's own record.
  log.forEach((entry, at) => {
    // Only the last record of each batch is read.
    if (!entry || log[at + 1]?.offsetDelta) return
    const { producer, offsetDelta } = entry
    const content = entry.content as (TxnLogContent & Stamp) | undefined
    if (producer) note(producer.id, producer.epoch, producer, at, offsetDelta)
    else if (content?.kind === "marker") {
      const known = note(`${content.producerId}`, content.producerEpoch, content, at)
      Object.assign(known, { coordinatorEpoch: content.coordinatorEpoch, currentTxnStartOffset: -1 })
    } else if (isWritten(content)) {
      const known = note(`${content.producerId}`, content.producerEpoch, content, at, offsetDelta)
      if (known.currentTxnStartOffset < 0) known.currentTxnStartOffset = known.lastOffset
    }
  })
  return producers
}

/**
 * Expires the producers with these ids. Their state is read from the log, so the last entry of each gets a mark
 * (ProducerStateManager.removeExpiredProducers).
 */
export function forgetProducers(replica: Draft<Replica>, ids: readonly string[]): void {
  const { log, deletedBatches } = replica
  const unmarked = new Set(ids)
  const first = findFirstKept(log)
  if (deletedBatches) replica.deletedBatches = deletedBatches.filter(({ id }) => !unmarked.has(id))
  for (let at = log.length - 1; at >= first && unmarked.size > 0; at -= 1) {
    const entry = log[at]
    if (entry?.producer && unmarked.delete(entry.producer.id))
      log[at] = { ...entry, producer: { ...entry.producer, isExpired: true } }
    else if (entry?.content && unmarked.delete(`${(entry.content as TxnMarker).producerId}`))
      log[at] = { ...entry, content: Object.freeze({ ...entry.content, isExpired: true }) }
  }
}
