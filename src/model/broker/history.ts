import type { ProcessName } from "../network/state.ts"
import type { BrokerId, PartitionName, TopicName } from "./ids.ts"

/**
 * After an in-sync replica has lost data, the records from that offset on are exempt from the durability properties
 * (`atRisk`). A record that is committed after the loss is guaranteed again, and this field marks it.
 */
export interface CommitAfterLoss {
  /** The leader epoch of the committed record, or of a later one that was read from the same log. Absent unless an in-sync replica had lost data before. */
  readonly committedEpoch?: number
}

/** A record as a consumer has read it. */
export interface ReadRecord extends CommitAfterLoss {
  readonly topicId: number
  readonly offset: number
  readonly value: number
}

/** An acknowledged record. */
export interface AcknowledgedRecord extends CommitAfterLoss {
  readonly topicId: number
  readonly offset: number
  readonly value: number
  /** Set if fewer than min.insync.replicas replicas had stored it by then. No fault exempts its loss. */
  readonly isThin?: true
}

/** A read after a record that the log no longer had, which the client did not notice. */
export interface UnnoticedRead extends ReadRecord {
  readonly partition: PartitionName
  readonly client: ProcessName
  /** Absent unless an in-sync replica had lost data at the offset of the replaced record, or before it. */
  readonly replaced?: {
    /** The leader epochs of the record that the client had read, and of the record in its place. */
    readonly epochs: readonly [number, number]
    readonly isAtFollower: boolean
  }
}

/** The reassignments of a partition. */
export interface ReassignmentHistory {
  readonly topicId: number
  /** The target that was accepted last, and the targets that were requested after it. */
  readonly asked: readonly (readonly BrokerId[])[]
  /** The replicas that reassignments were to add. With ZooKeeper, a later reassignment removes those that are settled. */
  readonly added: readonly BrokerId[]
}

/** An unclean election that an administrator has requested, or one that unclean.leader.election.enable allows. */
export type UncleanElectionCause = "uncleanElection" | "automaticUncleanElection"

/** A fault that can cost a record: a lost disk or unflushed tail, a second process with a broker's id, or an unclean election. */
export type LossCause = "disk" | "secondBroker" | UncleanElectionCause

/** A record of which a fault has taken a copy, or which the winner of an unclean election lacked. */
export interface AffectedRecord {
  readonly topicId: number
  readonly partition: PartitionName
  readonly offset: number
  /** Sorted. */
  readonly causes: readonly LossCause[]
  /** Only for what transactions write: the entry's leader epoch, its content, and whether a broker has become leader without it. */
  readonly written?: { readonly epoch: number; readonly content: object; readonly isMissed: boolean }
}

/** Facts that no process knows. They are recorded for the properties. Guards and choices never read them. */
export interface KafkaHistory {
  /** Records acknowledged with acks=all, by partition. */
  readonly acknowledged: Readonly<Record<PartitionName, readonly AcknowledgedRecord[]>>
  /** Records acknowledged with acks=1, by partition. Absent unless the configuration asks for it. */
  readonly acknowledgedByLeader?: Readonly<Record<PartitionName, readonly AcknowledgedRecord[]>>
  /** Records that consumers have read, by partition. */
  readonly consumed: Readonly<Record<PartitionName, readonly ReadRecord[]>>
  /** The last record that a client has read, by client and partition. */
  readonly lastRead: Readonly<Record<string, ReadRecord>>
  readonly unnoticed: readonly UnnoticedRead[]
  /** The latest offset that a client has last received, by client and partition. */
  readonly latestOffsets: Readonly<
    Record<string, CommitAfterLoss & { readonly topicId: number; readonly offset: number }>
  >
  /** Acknowledgements with acks=all of records that fewer than `min.insync.replicas` replicas held. */
  readonly thinAcknowledgements: readonly {
    readonly partition: PartitionName
    readonly offset: number
    readonly holders: number
    readonly required: number
  }[]
  /**
   * Requests that were meant for an earlier registration of a broker, and that the broker has carried out in a later
   * one.
   */
  readonly misdirected: readonly { readonly broker: BrokerId; readonly request: string; readonly sentTo: number }[]
  /**
   * For each record, the ids of the topics that it was appended to. There are several if it was sent again after its
   * topic had been deleted and created again.
   */
  readonly origins: Readonly<Record<number, readonly number[]>>
  /** The offset below which records were deleted on purpose, by topic id and partition. */
  readonly deletedBelow: Readonly<Record<string, number>>
  /** The records that were deleted on purpose, in ascending order. Absent unless a producer may send them again. */
  readonly deletedRecords?: readonly number[]
  /** The records that a disk has lost, in ascending order. Absent unless a producer retries without sequence numbers. */
  readonly lostRecords?: readonly number[]
  /**
   * The offset from which a member of the ISR has lost its data, by topic id and partition. Kafka guarantees nothing
   * about records from there on (KIP-966).
   */
  readonly atRisk: Readonly<Record<string, number>>
  /** The last epoch of the records that a broker has lost, by broker, topic id and partition. */
  readonly lostEpochs: Readonly<Record<string, number>>
  /**
   * Topic ids with partition whose leader has appended in an epoch in which it had lost records. Nothing distinguishes
   * the new records from the lost ones.
   */
  readonly rewritten: readonly string[]
  /** Brokers that have lost records in a restart. With KRaft, only until their next registration is committed. */
  readonly lossy: readonly BrokerId[]
  /** By `recordKey`. Absent until a fault affects a record. */
  readonly affected?: Readonly<Record<string, AffectedRecord>>
  /** The brokers whose disks have lost a record, by `recordKey`. Absent until that happens. */
  readonly lostCopies?: Readonly<Record<string, readonly BrokerId[]>>
  /** The leader epoch of the last unclean election that an administrator requested, by topic id and partition. */
  readonly uncleanEpochs?: Readonly<Record<string, number>>
  /** The same for the unclean elections that a topic's settings allow. */
  readonly automaticUncleanEpochs?: Readonly<Record<string, number>>
  /** The winner of the last unclean election, by topic id and partition. Only for a partition that was reassigned. */
  readonly uncleanWinners?: Readonly<
    Record<string, { readonly leader: BrokerId; readonly leaderEpoch: number; readonly cause: UncleanElectionCause }>
  >
  /** The longest log with which a broker has won a requested unclean election, by topic id and partition. Absent where no disk can lose data. */
  readonly uncleanLogEnds?: Readonly<Record<string, number>>
  /**
   * The KRaft brokers that have stopped uncleanly or lost data, in ascending order. Without ELR, also those that stopped cleanly, lagged or
   * were fenced. Absent where no disk can lose data.
   */
  readonly failedBrokers?: readonly BrokerId[]
  /** The topics whose min.insync.replicas an administrator has changed, sorted. Absent where no disk can lose data. */
  readonly alteredTopics?: readonly TopicName[]
  readonly reassigned: Readonly<Record<PartitionName, ReassignmentHistory>>
  /** The ids of topics whose deletion is complete. */
  readonly deletedTopicIds: readonly number[]
  /** Topics that were deleted, and that exist again because a client asked for them. Absent until that happens. */
  readonly returned?: readonly TopicName[]
}
