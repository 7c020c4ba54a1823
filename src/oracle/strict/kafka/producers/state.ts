import type { KafkaRecord } from "../operations/logs.ts"
import type { End, Instance } from "../operations/producers.ts"
import type { Partition, Transaction } from "../state.ts"

export interface WrittenBatch {
  readonly records: readonly KafkaRecord[]
  readonly epoch: number
  readonly sequence: number
  readonly offset: number
}

export interface IdempotentProducer {
  readonly name: string
  readonly producerId: string
  readonly firstEpoch: number
  /** The producer raises it by itself (KIP-360). */
  epoch: number
  readonly written: Map<Partition, readonly WrittenBatch[]>
}

/** A group that has offsets for one partition only, and only from transactions. */
export interface Group {
  readonly name: string
  readonly partition: number
  committed: number
  pending?: number | undefined
}

export interface OpenTransaction extends Transaction {
  readonly partitions: Set<Partition>
  readonly groups: Set<Group>
}

/** What a transactional producer has sent in one epoch. */
export interface Session {
  readonly by: Instance
  readonly sequences: Map<Partition, number>
}

export interface TransactionalProducer {
  session: Session
  open?: OpenTransaction | undefined
  /** The last transaction that this instance has ended. */
  ended?: { readonly session: Session; readonly end: End } | undefined
}

/** A topic that is made again has new `Partition` objects, so the maps by partition forget the old topic. */
export interface Producers {
  /** All ids that the server has given out in this run. */
  readonly ids: Set<string>
  readonly idempotent: Map<string, IdempotentProducer>
  readonly transactional: Map<string, TransactionalProducer>
  readonly groups: Map<Partition, Group>
}

export const newProducers = (): Producers => ({
  ids: new Set(),
  idempotent: new Map(),
  transactional: new Map(),
  groups: new Map(),
})

/** A transaction may be open without a record. */
export const hasOpenTransaction = ({ transactional }: Producers): boolean =>
  [...transactional.values()].some(({ open }) => open !== undefined)
