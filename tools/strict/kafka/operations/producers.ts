// The requests of producers that the strict oracle can ask for. The client in tools/test/kafka sends them.

import type { LogOperations, StrictBatch } from "./logs.ts"

/** What InitProducerId gives out. The id has 64 bits, so it is text. */
export interface StrictProducerIdentity {
  readonly producerId: string
  readonly epoch: number
}

/** The first protocol of transactions, or that of KIP-890. The versions of the requests tell a broker which one it is. */
export type StrictTransactionProtocol = "first" | "kip-890"

export type EndTxnKind = "commit" | "abort"

/** An instance of a transactional producer. The client makes a transactional id of its name. */
export interface StrictProducerInstance extends StrictProducerIdentity {
  readonly name: string
  readonly protocol: StrictTransactionProtocol
}

/** A batch with the sequence number of its first record. */
export interface NumberedBatch extends StrictBatch {
  readonly sequence: number
}

/** Requests of idempotent and transactional producers. The client sends each again while a coordinator is not ready for it. */
export interface ProducerOperations {
  /** Without a name, the producer is only idempotent. `timeout` is that of its transactions, in milliseconds. */
  readonly initProducer: {
    readonly request: { readonly name?: string; readonly timeout?: number }
    readonly answer: StrictProducerIdentity
  }
  readonly produceInTransaction: {
    readonly request: NumberedBatch & { readonly by: StrictProducerInstance }
    readonly answer: LogOperations["produce"]["answer"]
  }
  readonly addToTransaction: {
    readonly request: { readonly by: StrictProducerInstance; readonly partitions: readonly number[] }
    readonly answer: object
  }
  readonly addGroup: {
    readonly request: { readonly by: StrictProducerInstance; readonly group: string }
    readonly answer: object
  }
  readonly sendOffset: {
    readonly request: {
      readonly by: StrictProducerInstance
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
    readonly request: { readonly by: StrictProducerInstance; readonly end: EndTxnKind }
    readonly answer: Partial<StrictProducerIdentity>
  }
}
