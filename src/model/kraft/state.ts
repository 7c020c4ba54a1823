import type { KafkaHistory } from "../broker/history.ts"
import type { BrokerId, DataPlane, PartitionName, TopicName } from "../broker/index.ts"
import type { ControllerMessage } from "../broker/messages.ts"
import type { NumberedTopic } from "../broker/partition-ids.ts"
import type { Channels } from "../network/state.ts"
import type { PartitionRegistration } from "./controller/partition.ts"
import type { Voter, VoterId } from "./quorum/voters.ts"

/** Replicas of one broker, each with the id of its topic. */
export type ReplicaTopicIds = Readonly<Record<PartitionName, number>>

/** A broker as the metadata log has it. */
export interface BrokerRegistration {
  /** The broker epoch: the offset of the registration. */
  readonly epoch: number
  /** The offset at which the same process has registered again, until the broker is next unfenced. It must have read that first. */
  readonly amendedAt?: number
  /** The `disk` with which it has registered. */
  readonly disk?: number
  /** Whether it may neither lead nor join an ISR. Every broker is fenced at first. */
  readonly isFenced: boolean
  /** Whether it is in a controlled shutdown. */
  readonly isStopping: boolean
  /** Its replicas in failed log directories. They may not lead. */
  readonly offline?: ReplicaTopicIds
  /** Its replicas that the controller still has on a disk that was replaced. They may not lead either. */
  readonly onOldDisk?: ReplicaTopicIds
  /** Its replicas whose log directory the controller does not know. They may lead, even if they are among `offline`. */
  readonly unassigned?: ReplicaTopicIds
}

export interface TopicRegistration extends NumberedTopic {
  readonly topicId: number
  readonly minInsyncReplicas: number
  /** Whether it allows unclean elections. Absent if it has the setting of the cluster. */
  readonly uncleanElection?: boolean
}

/** The controller's index of eligible replicas lists a partition for a broker that is not in its ELR. */
export interface StaleElrEntry {
  readonly broker: BrokerId
  /** Null once its topic is deleted. */
  readonly partition: PartitionName | null
}

/** What the records of the metadata log add up to. */
export interface MetadataImage {
  readonly brokers: Readonly<Record<BrokerId, BrokerRegistration>>
  readonly topics: Readonly<Record<TopicName, TopicRegistration>>
  readonly partitions: Readonly<Record<PartitionName, PartitionRegistration>>
  /** Every controller that replays the records has these. Absent if there are none. */
  readonly staleElrs?: readonly StaleElrEntry[]
}

/** The metadata after a batch of records. The offset is that of the batch. */
export interface VersionedMetadata {
  readonly offset: number
  readonly metadata: MetadataImage
  /** The epoch of the leader that appended it. Only where the quorum has several voters. */
  readonly epoch?: number
  /** The voters from here on. Only where they can change. */
  readonly voters?: readonly VoterId[]
  /** The directory ids with which controllers have joined the voters, except those of their first disks. */
  readonly directories?: Readonly<Record<VoterId, number>>
  /** Set if the batch has a record of the voters. `initial`: a leader copies them from the bootstrap snapshot. */
  readonly voterRecord?: "initial" | "change"
  /** The voters that the controller with this log believes in, if it has skipped such a record. */
  readonly assumed?: AssumedVoters
  /** How many records after this batch that controller will skip, because it has read those offsets before a truncation. */
  readonly readAhead?: number
}

export interface AssumedVoters {
  readonly voters: readonly VoterId[]
  readonly directories?: Readonly<Record<VoterId, number>>
  /** Set if the controller has read no record of the voters in its log. */
  readonly isFromBootstrap?: true
  /** Set if it has skipped the kraft.version too, and had none on its disk. As a leader it then changes no voters. */
  readonly lacksKRaftVersion?: true
}

/** The log of the KRaft quorum. In place of its records, it has the metadata after each batch. */
export interface MetadataLog {
  /** Oldest first, and at least one. Versions that every running broker has passed are left out. */
  readonly versions: readonly VersionedMetadata[]
  /** The last offset that a majority of the quorum has. */
  readonly committed: number
}

/** What the active controller remembers. The next one does not know it. */
export interface ActiveController {
  readonly epoch: number
  /** The brokers that it has heard from recently. */
  readonly sessions: readonly BrokerId[]
  /** Brokers in controlled shutdown, with the offset that all others must have reached before they may stop. */
  readonly stopping: Readonly<Record<BrokerId, number>>
  /** The newest leader of the quorum, while it leads. Only where the quorum has several voters. */
  readonly voter?: VoterId | null
  /** Whether a request to remove that leader from the voters has timed out. */
  readonly hasForgottenRemoval?: true
  /** Whether that leader has become the active controller yet. */
  readonly isActive?: boolean
}

/** How far a broker has come in following the metadata log. */
export interface MetadataFollower {
  /** The offset of the version that it has applied. Null before the first one. */
  readonly position: number | null
  /** Its registration, until it has the response. */
  readonly registering: number | null
  /** What the controller has told a fenced broker to read first. Only if it must have read everything (`unfencing: atLogEnd`). */
  readonly mustRead?: number
  /**
   * On disk: the broker epoch of its previous incarnation, if that has ended in a controlled shutdown. It is −1 if a log directory
   * had failed, and so lacks the mark. Loading the logs deletes it.
   */
  readonly stoppedCleanly: number | null
  /** Whether one of its log directories has failed since it started. */
  readonly hasFailedDisk?: true
  /** Replicas whose log directory it will not report, although the controller does not know it. A reassignment adds such replicas. */
  readonly unreported?: ReplicaTopicIds
  /** Stands for the ids of its log directories: how often its disks were replaced. Absent if never. */
  readonly disk?: number
  /**
   * Whether it has got a new disk since it last registered. No rule reads it: they go by `disk`, because a registration can be
   * lost.
   */
  readonly hasNewDisk?: true
}

type MessageOf<Kind extends ControllerMessage["kind"]> = Extract<ControllerMessage, { kind: Kind }>

/** The controller responds once the records behind a response are committed. */
export type KraftControllerMessage =
  MessageOf<"AlterPartition"> | (MessageOf<"AlterPartitionResponse"> & { readonly committedAt: number })

/** What a static voter has forgotten with its disk. */
export interface LostVoterDisk {
  readonly voter: VoterId
  readonly epoch: number
  readonly lastRecord: { readonly epoch: number; readonly offset: number }
}

/** The facts for the properties, with those of a static quorum. */
export interface KraftHistory extends KafkaHistory {
  /** Absent until a static voter loses its disk. */
  readonly lostVoterDisks?: readonly LostVoterDisk[]
  /** Set once a combined node has lost the disk that its two roles share. */
  readonly hasLostNodeDisk?: true
  /** Set once those losses have let a quorum leader win without committed metadata, or in an epoch that is not new. */
  readonly hasQuorumForked?: true
}

/** A Kafka cluster with a KRaft quorum. Brokers talk to the active controller, whichever of the voters that is. */
export interface KraftCluster extends DataPlane {
  readonly history: KraftHistory
  readonly metadataLog: MetadataLog
  readonly controller: ActiveController
  /** The controllers, where the quorum has several voters. */
  readonly quorum: Readonly<Record<VoterId, Voter>>
  readonly followers: Readonly<Record<BrokerId, MetadataFollower>>
  readonly controllerChannels: Channels<KraftControllerMessage>
}
