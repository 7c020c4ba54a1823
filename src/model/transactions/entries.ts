import type { PartitionName } from "../broker/ids.ts"

/** The partition of the transaction coordinator. One stands for all 50. */
export const transactionLog: PartitionName = "__transaction_state-0"

/** The partition of the group coordinator. One stands for all 50. */
export const offsetsLog: PartitionName = "__consumer_offsets-0"

/** `transactional.id`. */
export type TransactionalId = string

/** With KIP-890, the end of each transaction raises the producer epoch. With KIP-98, transactions share an epoch. */
export type TxnProtocol = "KIP-98" | "KIP-890"

export type TxnResult = "commit" | "abort"

/** What InitProducerId gives a producer. */
export interface ProducerIdAndEpoch {
  readonly producerId: number
  readonly producerEpoch: number
}

export type TxnStatus = "Empty" | "Ongoing" | "PrepareCommit" | "PrepareAbort" | "CompleteCommit" | "CompleteAbort"

/** What a coordinator knows about one transactional id (TransactionMetadata). */
export interface TransactionMetadata extends ProducerIdAndEpoch {
  readonly status: TxnStatus
  /** Sorted. */
  readonly partitions: readonly PartitionName[]
  /** The protocol of the last request that added a partition or ended a transaction. */
  readonly protocol: TxnProtocol
  /** The producer id before this one, in the first state after the epochs have run out. */
  readonly previousId: number | null
  /** The producer id that follows once this transaction is complete, if the epochs have run out. */
  readonly nextId: number | null
  /** The epoch that a retry of InitProducerId would name. It is not written to the log. */
  readonly lastEpoch: number | null
}

/** The offset that a member of the consumer group commits for the input partition: that of the next input to read. */
export interface MemberOffset {
  readonly kind: "offset"
  readonly offset: number
  /** The member and its generation come from the commit request. A real log does not keep them. */
  readonly member: number
  readonly generation: number
}

/** What an application writes. `value` numbers the writes of one transaction, from 1. An output names its `input`. */
export type TxnPayload = ({ readonly kind: "record"; readonly input?: number } | MemberOffset) & {
  readonly value: number
}

/** A write of a transaction in a log. */
export type TxnLogRecord = TxnPayload &
  ProducerIdAndEpoch & {
    readonly sequence: number
    /** The number of the application's transaction. It is for properties and timelines: no broker knows it. */
    readonly transaction: number
  }

/** Ends whatever transaction its producer id has open in a partition. */
export interface TxnMarker extends ProducerIdAndEpoch {
  readonly kind: "marker"
  readonly result: TxnResult
  readonly coordinatorEpoch: number
  readonly protocol: TxnProtocol
  /** The offset of the decision in the coordinator's log. Only with `repeatedMarker: recognised`. */
  readonly decidedAt?: number
}

/** A record of the coordinator's log. Null deletes the id. */
export interface StateRecord {
  readonly kind: "state"
  readonly id: TransactionalId
  readonly state: TransactionMetadata | null
}

/** A record of the group coordinator's log: the member that has the input partition in a generation of the group. */
export interface InputAssignment {
  readonly kind: "assignment"
  readonly generation: number
  readonly owner: number
}

export type TxnLogContent = TxnLogRecord | TxnMarker | StateRecord | MemberOffset | InputAssignment

/** An entry of a log, with the leader epoch in which it was appended. A record outside transactions has no `content`. */
export interface TxnLogEntry {
  readonly epoch: number
  readonly content?: TxnLogContent
}

/** The entries of a log by offset. Those that retention has deleted are null. */
export type TxnLogEntries = readonly (TxnLogEntry | null)[]

export const isWritten = (content: TxnLogContent | undefined): content is TxnLogRecord =>
  content !== undefined && "transaction" in content

export const identityOf = ({ producerId, producerEpoch }: ProducerIdAndEpoch): ProducerIdAndEpoch => ({
  producerId,
  producerEpoch,
})
