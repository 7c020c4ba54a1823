// The types of a recording: the moves that were made on a real cluster, and what the cluster showed after each.

import type { AdminRequest } from "../../model/broker/requests.ts"
import { upTo } from "../../model/up-to.ts"

/**
 * What happened on real servers, round by round. The model follows it later, without Java.
 *
 * Each round was observed after the cluster had settled. It holds only what can be seen from outside the servers, and
 * no decision of the model, so a recording stays valid when the model's rules change.
 */
export interface KafkaRecording {
  readonly cluster: ClusterShape
  /** The seed that generated the events. A recording of a written script has none. */
  readonly seed?: number
  /** At first all servers run, and there is no topic. */
  readonly rounds: readonly RecordedRound[]
}

/** The release and the size of a real cluster. The servers of the quorum are separate processes, numbered from 1. */
export interface ClusterShape {
  /** Such as `kafka-4.4.0`. */
  readonly release: string
  readonly mode: "kraft" | "zookeeper"
  readonly brokers: number
  /** The ids of all brokers, in ascending order. Default: 1 to `brokers`. */
  readonly brokerIds?: readonly number[]
  /** The number of KRaft controllers, or of ZooKeeper servers. */
  readonly quorum: number
  /** The servers reach each other through relays, so links can be cut. */
  readonly hasRelays?: true
}

/** The ids of the brokers, in ascending order. */
export const brokerIdsOf = ({ brokers, brokerIds }: ClusterShape): readonly number[] => brokerIds ?? upTo(brokers)

/**
 * `stop` is a controlled shutdown. `start-empty` has a new disk. A `pause` outlasts the session, and ends with
 * `resume`.
 */
export interface ServerEvent {
  readonly is: "kill" | "stop" | "start" | "start-empty" | "pause" | "resume" | "cut" | "heal"
  readonly role: "broker" | "quorum"
  readonly id: number
  /** For a cut: the servers that it cannot reach until `heal`. Clients still reach it. */
  readonly from?: "quorum" | "brokers" | "all"
}

/** One record, sent to the leader that the last round showed. Without `acks` it waits for all replicas in the ISR. */
export interface RecordWrite {
  readonly is: "write"
  readonly partition?: number
  readonly record: number
  readonly acks?: 1
  /** The broker that gets the write in place of the leader. */
  readonly to?: number
}

export type TopicRequest = AdminRequest | RecordWrite

/** One event of a server, or at most one request for each topic. The topics share the servers, and nothing else. */
export type LockstepMove =
  | { readonly server: ServerEvent; readonly requests?: never }
  | { readonly requests: { readonly [topic: string]: TopicRequest }; readonly server?: never }

/** A move, and the cluster once it has come to rest. */
export type RecordedRound = LockstepMove & {
  /**
   * For each request: the name of Kafka's error, or `NONE`. A write to a partition without a leader has `NO_LEADER`.
   */
  readonly answers?: { readonly [topic: string]: string }
  /** The partitions of each topic that exists. Absent while nobody can say, as without a quorum. */
  readonly topics?: { readonly [topic: string]: readonly PartitionView[] }
  /** With ZooKeeper: the broker that won the race to be the controller. */
  readonly controller?: number
  /** With relays: the only server of the quorum that claims to lead it. */
  readonly quorumLeader?: number
  /** Brokers that could not register in this round, or that ended by themselves. From then on they count as killed. */
  readonly lockedOut?: readonly number[]
}

/** A partition at rest. Lists of brokers are sorted, except `replicas`. */
export interface PartitionView {
  readonly leader: number | null
  readonly epoch: number
  readonly isr: readonly number[]
  readonly replicas: readonly number[]
  readonly adding: readonly number[]
  readonly removing: readonly number[]
  readonly elr: readonly number[]
  /** The records on each replica that runs and is not paused. */
  readonly logs: { readonly [broker: number]: readonly number[] }
  /** What the leader answers to ListOffsets for the latest offset: the high watermark, or the name of an error. */
  readonly end: number | string | null
  /** With relays: the other replicas that respond to ListOffsets as leaders, each with its `end`. */
  readonly staleLeaders?: { readonly [broker: number]: number | string }
}
