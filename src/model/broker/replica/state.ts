import type { ProcessName } from "../../network/state.ts"
import type { BrokerId, PartitionName } from "../ids.ts"
import type { EpochEndOffset } from "../messages.ts"

/**
 * How an idempotent producer numbers a record: by its id, its producer epoch, and a sequence number in the partition.
 */
export interface ProducerStamp {
  readonly id: ProcessName
  readonly epoch: number
  readonly sequence: number
  /** In a log: the replica has forgotten the producer up to here. A marker can say the same. */
  readonly isExpired?: boolean
}

/**
 * One record in a log: the leader epoch in which it was appended, the number of the record, and its producer's stamp.
 */
export interface ReplicaLogEntry {
  readonly epoch: number
  readonly value: number
  readonly producer?: ProducerStamp
  /** Its place in its batch. Absent in the first record. A batch is appended, replicated and lost as a whole. */
  readonly offsetDelta?: number
  /**
   * What transactions have written. Replicas replicate it without looking at it. `value` is then −n for a record of transaction n,
   * and 0 for an entry that no application reads, such as a marker.
   */
  readonly content?: object
  /** Compaction has emptied this control batch. Only this replica still knows its content. */
  readonly hasLostMarker?: boolean
}

/** A batch that was deleted from a log, as the broker remembers it to recognize a retry. */
export interface DeletedBatch extends ProducerStamp, Pick<ReplicaLogEntry, "offsetDelta"> {
  /** The offset and the stamp are those of its last record. */
  readonly offset: number
}

/** Where a leader epoch starts in a log (Kafka's leader epoch cache). */
export interface EpochStart {
  readonly epoch: number
  readonly startOffset: number
}

/** A produce request with acks=all that waits for the high watermark to pass its record. */
export interface WaitingProduce {
  readonly client: ProcessName
  readonly offset: number
  readonly value: number
}

/** An ISR that the leader has requested, and does not know to be stored yet. */
interface PendingIsr {
  readonly isr: readonly BrokerId[]
}

/** The fetcher of a follower, for one partition. */
export interface ReplicaFetcher {
  /**
   * - `truncating`: asks the leader where its last epoch ends.
   * - `fetching`: asks for the next record.
   * - `outOfRange`: the leader has nothing at the fetch offset, so the follower asks where the leader's log starts and
   *   ends.
   * - `diverged`: must still truncate to where the logs diverge.
   * - `fenced`: the leader knows a newer epoch, so the follower waits for the controller.
   * - `failed`: could not apply the leader's response, so it waits for the controller.
   */
  readonly state: "truncating" | "fetching" | "outOfRange" | "diverged" | "fenced" | "failed"
  /** Whether a request has been sent and its response has not arrived. */
  readonly awaiting: boolean
  /** In the state `diverged`: the end of an epoch from the leader's response. */
  readonly diverging?: { readonly epoch: number; readonly endOffset: number }
}

/** What a replica keeps while it is the leader. */
export interface Leadership {
  /** The epoch of the controller that made it the leader. */
  readonly controllerEpoch: number
  readonly isr: readonly BrokerId[]
  readonly pending: PendingIsr | null
  /** The log end when the leader epoch started. */
  readonly startOffset: number
  /** The log end of each other replica, from its last valid fetch. Null before the first one. */
  readonly followers: Readonly<Record<BrokerId, number | null>>
  /** The broker epoch in each replica's last fetch, if fetches carry it (KIP-903). */
  readonly followerEpochs?: Readonly<Record<BrokerId, number>>
  /** The log start in each replica's last valid fetch, if that had one. */
  readonly followerStarts?: Readonly<Record<BrokerId, number>>
  readonly waiting: readonly WaitingProduce[]
}

/** A broker's replica of a partition. The log, its start and its epochs survive a crash. */
export interface Replica {
  readonly topicId: number
  /** The records by offset. Entries below the log start are null, except those of transactions. */
  readonly log: readonly (ReplicaLogEntry | null)[]
  /** The offset of the first record that is kept. */
  readonly logStart: number
  /** The last deleted batches of idempotent producers, the oldest first. Absent before there are any. */
  readonly deletedBatches?: readonly DeletedBatch[]
  /** The offset of the producer snapshot that it has last loaded. Absent unless producers pipeline their batches. */
  readonly snapshotOffset?: number
  readonly epochs: readonly EpochStart[]
  /**
   * Whether the broker has received a LeaderAndIsr for it since it started. Before that the high watermark is unknown.
   */
  readonly inUse: boolean
  /** Whether its disk has failed. The broker does not use the replica until it restarts. */
  readonly isOffline?: true
  /** The record whose segment has a time index that ends with zeros (KAFKA-10471). */
  readonly undatedRecord?: number
  readonly highWatermark: number
  /** The leader that the last LeaderAndIsr named, and its epoch. The epoch is −1 before the first one. */
  readonly leader: BrokerId | null
  readonly leaderEpoch: number
  /** The epoch of the partition's state that the replica knows. With ZooKeeper, it is the version of the state node. */
  readonly partitionEpoch: number
  readonly replicas: readonly BrokerId[]
  readonly leadership: Leadership | null
  readonly fetcher: ReplicaFetcher | null
  /**
   * Where the replica must still truncate, by a response of its former leader. It does so whatever its role is by then.
   * Only under the old behaviour that allows late truncation (KAFKA-13207).
   */
  readonly truncatesTo?: EpochEndOffset
}

/** Two brokers that may host replicas of one partition, one as its leader. */
export interface ReplicaPair {
  readonly follower: BrokerId
  readonly leader: BrokerId
  readonly partition: PartitionName
}
