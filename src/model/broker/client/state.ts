import type { BrokerId, PartitionName } from "../ids.ts"
import type { AcksSetting, ProduceError } from "../messages.ts"
import type { ProducerStamp } from "../replica/state.ts"
import type { CachedMetadata } from "../state.ts"

/** A request of a client that has no response yet. */
export type OutstandingRequest =
  | { readonly kind: "Produce"; readonly broker: BrokerId; readonly partition: PartitionName; readonly value: number }
  | { readonly kind: "Fetch"; readonly broker: BrokerId; readonly partition: PartitionName; readonly offset: number }
  | { readonly kind: "Metadata"; readonly broker: BrokerId }
  | { readonly kind: "ListOffsets"; readonly broker: BrokerId; readonly partition: PartitionName }
  | {
      readonly kind: "OffsetsForLeaderEpoch"
      readonly broker: BrokerId
      readonly partition: PartitionName
      readonly offset: number
    }

/** A record that its producer sends again until it is acknowledged. */
export interface ProducerBatch {
  readonly partition: PartitionName
  readonly value: number
  readonly acks: AcksSetting
  /** Null if the producer is not idempotent. */
  readonly stamp: ProducerStamp | null
  /** Whether it got a new number under a later producer epoch, while a response can still be about the old one. */
  readonly renumbered: boolean
  /** Set if a batch with a later sequence number was acknowledged first. */
  readonly isOvertaken?: true
}

/** The content of a produce request. */
export type SentRecord = Pick<ProducerBatch, "partition" | "value" | "acks"> & Partial<Pick<ProducerBatch, "stamp">>

/** A produce request that has no response yet. */
export type ProduceRequest = Extract<OutstandingRequest, { kind: "Produce" }>

/** The unfinished work of a producer. `produceRequests` and `pipelining` limit its size. */
export interface ProducerPipeline {
  /** The records that it keeps for retries, in the order in which it would repeat them. */
  readonly batches: readonly ProducerBatch[]
  /** The requests without a response. With `pipelining` the oldest is first. */
  readonly requests: readonly ProduceRequest[]
}

/**
 * How an idempotent producer numbers records. For each partition: the producer epoch of the last record, and the next
 * sequence number.
 */
interface Numbering {
  readonly epoch: number
  readonly partitions: Readonly<Record<PartitionName, { readonly epoch: number; readonly next: number }>>
}

/** A program that produces and consumes. */
export interface KafkaClientState {
  readonly metadata: CachedMetadata | null
  /** Whether a response has shown that the metadata is out of date. */
  readonly stale: boolean
  /** The producer's request for metadata, and the consumer's request. */
  readonly outstanding: {
    readonly producer: Extract<OutstandingRequest, { kind: "Metadata" }> | null
    readonly consumer: OutstandingRequest | null
  }
  readonly pipeline: ProducerPipeline
  /** The last error that the client could not handle. */
  readonly failure?: { readonly partition: PartitionName; readonly error: ProduceError | "NullPointerException" }
  readonly numbering: Numbering
  /** The next offset to read, by partition. */
  readonly positions: Readonly<Record<PartitionName, number>>
  /** The leader epoch of the last record read, by partition. */
  readonly lastEpochs: Readonly<Record<PartitionName, number>>
  /** The follower that the leader has named for reading, by partition (KIP-392). */
  readonly preferred: Readonly<Record<PartitionName, BrokerId>>
}
