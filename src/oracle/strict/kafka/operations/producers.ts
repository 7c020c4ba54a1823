import type { Batch, LogOperations } from "./logs.ts"

/** What InitProducerId gives out. The id has 64 bits, so it is text. */
export interface Identity {
  readonly producerId: string
  readonly epoch: number
}

/** The first protocol of transactions, or that of KIP-890. The versions of the requests tell a broker which one it is. */
export type Protocol = "first" | "kip-890"

export type End = "commit" | "abort"

/** An instance of a transactional producer. The client makes a transactional id of its name. */
export interface Instance extends Identity {
  readonly name: string
  readonly protocol: Protocol
}

/** A batch with the sequence number of its first record. */
export interface NumberedBatch extends Batch {
  readonly sequence: number
}

/** Requests of idempotent and transactional producers. The client sends each again while a coordinator is not ready for it. */
export interface ProducerOperations {
  /** Without a name, the producer is only idempotent. `timeout` is that of its transactions, in milliseconds. */
  readonly initProducer: {
    readonly request: { readonly name?: string; readonly timeout?: number }
    readonly answer: Identity
  }
  readonly produceInTransaction: {
    readonly request: NumberedBatch & { readonly by: Instance }
    readonly answer: LogOperations["produce"]["answer"]
  }
  readonly addToTransaction: {
    readonly request: { readonly by: Instance; readonly partitions: readonly number[] }
    readonly answer: object
  }
  readonly addGroup: { readonly request: { readonly by: Instance; readonly group: string }; readonly answer: object }
  readonly sendOffset: {
    readonly request: {
      readonly by: Instance
      readonly group: string
      readonly partition: number
      readonly offset: number
    }
    readonly answer: object
  }
  /** Whether ApiVersions lists EndTxn. */
  readonly findEndTxn: { readonly request: object; readonly answer: { readonly listed: boolean } }
  /** Only with KIP-890 does the response have an identity. */
  readonly endTransaction: {
    readonly request: { readonly by: Instance; readonly end: End }
    readonly answer: Partial<Identity>
  }
}
