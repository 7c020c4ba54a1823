// What the strict oracle remembers of the idempotent and transactional producers of a run.

import type { StrictRecord } from "../operations/logs.ts"
import type { EndTxnKind, StrictProducerInstance } from "../operations/producers.ts"
import type { StrictPartition, StrictTransaction } from "../state.ts"

export interface WrittenBatch {
  readonly records: readonly StrictRecord[]
  readonly epoch: number
  readonly sequence: number
  readonly offset: number
}

export interface StrictIdempotentProducer {
  readonly name: string
  readonly producerId: string
  readonly firstEpoch: number
  /** The producer raises it by itself (KIP-360). */
  epoch: number
  readonly written: Map<StrictPartition, readonly WrittenBatch[]>
}

/** A group that has offsets for one partition only, and only from transactions. */
export interface TransactionalOffsetGroup {
  readonly name: string
  readonly partition: number
  committed: number
  pending?: number | undefined
}

export interface StrictOpenTransaction extends StrictTransaction {
  readonly partitions: Set<StrictPartition>
  readonly groups: Set<TransactionalOffsetGroup>
}

/** What a transactional producer has sent in one epoch. */
export interface ProducerEpochState {
  readonly by: StrictProducerInstance
  readonly sequences: Map<StrictPartition, number>
}

export interface StrictTransactionalProducer {
  session: ProducerEpochState
  open?: StrictOpenTransaction | undefined
  /** The last transaction that this instance has ended. */
  ended?: { readonly session: ProducerEpochState; readonly end: EndTxnKind } | undefined
}

/** A topic that is made again has new `StrictPartition` objects, so the maps by partition forget the old topic. */
export interface StrictProducers {
  /** All ids that the server has given out in this run. */
  readonly ids: Set<string>
  readonly idempotent: Map<string, StrictIdempotentProducer>
  readonly transactional: Map<string, StrictTransactionalProducer>
  readonly groups: Map<StrictPartition, TransactionalOffsetGroup>
}

export const newProducers = (): StrictProducers => ({
  ids: new Set(),
  idempotent: new Map(),
  transactional: new Map(),
  groups: new Map(),
})
