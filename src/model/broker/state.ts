import type { Budgets } from "../budgets.ts"
import type { Channels, Links, ProcessName } from "../network/state.ts"
import type { KafkaClientState } from "./client/state.ts"
import type { KafkaHistory } from "./history.ts"
import type { BrokerId, PartitionName, ReplicaName, TopicName } from "./ids.ts"
import type { ClientMessage, FetchMessage, IsrChange } from "./messages.ts"
import type { Replica } from "./replica/state.ts"

export type { KafkaClientState, OutstandingRequest, ProducerBatch } from "./client/state.ts"
export type { ReadRecord } from "./history.ts"
export type { BrokerId, PartitionName, ReplicaName, TopicName } from "./ids.ts"
export type {
  DeletedBatch,
  EpochStart,
  Leadership,
  ProducerStamp,
  Replica,
  ReplicaFetcher,
  ReplicaLogEntry,
  WaitingProduce,
} from "./replica/state.ts"

/** One partition in the metadata of a broker or client. */
export interface CachedPartition {
  readonly topicId: number
  readonly leader: BrokerId | null
  readonly leaderEpoch: number
}

/** What a broker or client knows about the cluster. It may be out of date. */
export interface CachedMetadata {
  readonly brokers: readonly BrokerId[]
  readonly partitions: Readonly<Record<PartitionName, CachedPartition>>
}

/** A broker's metadata, with the controller that has sent the last update. Null before the first one. */
export interface BrokerMetadata extends CachedMetadata {
  readonly controller: BrokerId | null
}

/** A change of one partition's ISR that a leader requests with AlterPartition (AlterPartitionManager). */
export interface IsrUpdate {
  /** The change to send until a response arrives. Null if it was cancelled. */
  readonly unsent: IsrChange | null
  /**
   * The request that has been sent, with its receiver and the broker epoch in it. Null if there is none. A KRaft controller is no
   * broker, so with KRaft `to` is always 0 and nothing reads it.
   */
  readonly inFlight: { readonly change: IsrChange; readonly to: BrokerId; readonly brokerEpoch: number } | null
}

export interface BrokerState {
  /**
   * `absent` before the broker is added, and `removed` once it is gone for good. A `crashed` process can be restarted.
   */
  readonly status: "absent" | "up" | "crashed" | "removed"
  /** The czxid or the offset of its registration. Null before it is registered. */
  readonly brokerEpoch: number | null
  /** Whether it is registered and accepts no requests yet, as with KRaft until it may lead. */
  readonly isStarting?: true
  /** Only with ZooKeeper: the session in which this process has registered last. It may replace that registration. */
  readonly registeredSession: number | null
  /** The largest controller epoch in a request that it has accepted. */
  readonly controllerEpoch: number
  /**
   * The broker that it treats as the controller. It keeps the connection until that fails or the broker returns
   * NOT_CONTROLLER.
   */
  readonly activeController: BrokerId | null
  /** The changes of ISRs that it has requested and that have no response yet. */
  readonly isrUpdates: Readonly<Record<PartitionName, IsrUpdate>>
  /** Whether it already writes high watermarks to disk. */
  readonly checkpoints: boolean
  /**
   * Null unless a controlled shutdown is in progress. With ZooKeeper, it has the attempts left, and the controller that was
   * asked last.
   */
  readonly shutdown: { readonly attempts: number; readonly asked: BrokerId | null } | null
  /** `min.insync.replicas` of each topic, as it has last read it. */
  readonly minInsyncReplicas: Readonly<Record<TopicName, number>>
  /** `min.insync.replicas` as it was read for a new log. The log uses it until a notification of a change reaches the log. */
  readonly logSettings?: Readonly<Record<PartitionName, number>>
}

/** A process that still runs after a new one has taken its id. It reaches only the clients that were connected to it. */
export interface ReplacedProcess {
  readonly broker: BrokerId
  readonly clients: readonly number[]
  readonly process: BrokerState
  readonly metadata: BrokerMetadata
  readonly replicas: Readonly<Record<ReplicaName, Replica | null>>
}

/**
 * Brokers with their replicas, and clients. What leaders, followers and clients do needs no more than this, whoever keeps the
 * cluster's metadata. Every entry of the records is a component of its own.
 */
export interface DataPlane {
  readonly links: Links
  readonly budgets: Budgets
  readonly brokers: Readonly<Record<BrokerId, BrokerState>>
  readonly metadata: Readonly<Record<BrokerId, BrokerMetadata>>
  readonly replicas: Readonly<Record<ReplicaName, Replica | null>>
  /** The high watermarks that each broker has on disk, by partition. */
  readonly checkpoints: Readonly<Record<BrokerId, Readonly<Record<PartitionName, number>>>>
  readonly clients: Readonly<Record<ProcessName, KafkaClientState>>
  readonly fetchChannels: Channels<FetchMessage>
  readonly clientChannels: Channels<ClientMessage>
  /** Only where `budgets.secondBrokers` lets a second process start. */
  readonly replaced?: readonly ReplacedProcess[]
  /** Only in a view of `withProcess`: the replicas of the processes that have the ids now. */
  readonly newestReplicas?: DataPlane["replicas"]
  /** The last topic id, and the number of the last record. */
  readonly counters: { readonly topicIds: number; readonly records: number }
  readonly history: KafkaHistory
}
