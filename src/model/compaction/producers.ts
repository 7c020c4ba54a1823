import { type AbortedRange, type KeyedBatch, markerIn } from "./batch.ts"

/** What a replica knows of one producer (ProducerStateEntry). */
export interface KnownProducer {
  readonly epoch: number
  /** The last offset of its last data batch in that epoch, by which a retry is recognised. */
  readonly lastData: number | null
  /** The first offset of its open transaction. */
  readonly openFrom: number | null
}

/** The producer state and the transaction index of a log. Both outlast the batches that they come from. */
export interface ProducerSnapshot {
  readonly producers: Readonly<Record<string, KnownProducer>>
  readonly aborted: readonly AbortedRange[]
}

export const noProducers: ProducerSnapshot = { producers: {}, aborted: [] }

/** The state after more batches (ProducerAppendInfo.append). */
export function replayProducers(before: ProducerSnapshot, batches: readonly KeyedBatch[]): ProducerSnapshot {
  if (batches.every(({ producer }) => producer === undefined)) return before
  const producers = { ...before.producers }
  const aborted = [...before.aborted]
  for (const batch of batches) {
    if (batch.producer === undefined) continue
    const { id, epoch, isTransactional } = batch.producer
    const { epoch: knownEpoch, lastData = null, openFrom = null } = producers[id] ?? {}
    if (batch.marker === undefined)
      producers[id] = { epoch, lastData: batch.last, openFrom: openFrom ?? (isTransactional ? batch.first : null) }
    else if (markerIn(batch))
      producers[id] = { epoch, lastData: knownEpoch === epoch ? lastData : null, openFrom: null }
    if (markerIn(batch) === "abort" && openFrom !== null)
      aborted.push({ producer: id, first: openFrom, last: batch.last })
  }
  return { producers, aborted }
}

/** Where the oldest open transaction begins, or `end` if none begins before it. */
export const firstOpenOffset = ({ producers }: ProducerSnapshot, end: number): number =>
  Object.values(producers).reduce((first, { openFrom }) => Math.min(first, openFrom ?? end), end)
