import type { Replica } from "../broker/replica/state.ts"
import { type Content, isWritten } from "../transactions/entries.ts"

/** What an operator can see of a producer at one replica. −1 stands for none. */
export interface ActiveProducer {
  producerEpoch: number
  lastSequence: number
  /** Where its last batch begins. */
  lastOffset: number
  /** That of its last marker. */
  coordinatorEpoch: number
  currentTxnStartOffset: number
}

const unknown: ActiveProducer = {
  producerEpoch: -1,
  lastSequence: -1,
  lastOffset: -1,
  coordinatorEpoch: -1,
  currentTxnStartOffset: -1,
}

/** All producers of a log by their ids, in one pass (UnifiedLog.activeProducers). */
export function activeProducers({ log, deletedBatches = [] }: Replica): ReadonlyMap<string, Readonly<ActiveProducer>> {
  const producers = new Map<string, ActiveProducer>()
  function note(id: string, producerEpoch: number, sequence: number | undefined, lastOffset: number): ActiveProducer {
    const known = producers.get(id) ?? { ...unknown }
    producers.set(id, known)
    const lastSequence = sequence ?? (producerEpoch === known.producerEpoch ? known.lastSequence : -1)
    return Object.assign(known, { producerEpoch, lastSequence: lastSequence % 2 ** 31, lastOffset })
  }
  for (const { id, epoch, sequence, offset, offsetDelta = 0 } of deletedBatches)
    note(id, epoch, sequence, offset - offsetDelta)
  log.forEach((entry, at) => {
    const offset = at - (entry?.offsetDelta ?? 0)
    const [producer, content] = [entry?.producer, entry?.content as Content | undefined]
    if (producer) note(producer.id, producer.epoch, producer.sequence, offset)
    else if (content?.kind === "marker") {
      const known = note(`${content.producerId}`, content.producerEpoch, undefined, offset)
      Object.assign(known, { coordinatorEpoch: content.coordinatorEpoch, currentTxnStartOffset: -1 })
    } else if (isWritten(content)) {
      const known = note(`${content.producerId}`, content.producerEpoch, content.sequence, offset)
      if (known.currentTxnStartOffset < 0) known.currentTxnStartOffset = offset
    }
  })
  return producers
}
