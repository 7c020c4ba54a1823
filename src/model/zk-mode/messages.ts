import type { PartitionState } from "../broker/messages.ts"
import type { BrokerId, CachedPartition, PartitionName, TopicName } from "../broker/state.ts"

/** The leader epoch in a StopReplica request for a topic that is being deleted. It overrides any other leader epoch. */
export const epochDuringDelete = -2

interface FromController {
  readonly controllerEpoch: number
  /** The czxid of the registration that the request is meant for. */
  readonly brokerEpoch: number
}

/** Asks a broker to stop replicas of one topic. */
export interface StopReplica extends FromController {
  readonly kind: "StopReplica"
  readonly topic: TopicName
  readonly topicId: number
  readonly partitions: readonly {
    readonly partition: PartitionName
    /** As the controller knows it, or −1 if it knows none. */
    readonly leaderEpoch: number
    readonly deletePartition: boolean
  }[]
}

/** Messages from the controller to a broker, and the one response that the controller waits for. */
export type ControlMessage =
  | (FromController & {
      readonly kind: "LeaderAndIsr"
      readonly partitions: readonly PartitionState[]
      /** The topic id of each replica that the broker should have. No release sends them (`strayReplicas`). */
      readonly hosted?: Readonly<Record<PartitionName, number>>
    })
  | (FromController & {
      readonly kind: "UpdateMetadata"
      readonly controller: BrokerId
      readonly brokers: readonly BrokerId[]
      /** Null if the partition is gone. */
      readonly partitions: Readonly<Record<PartitionName, CachedPartition | null>>
      /** The ids of all topics. No release sends them (`missedDeletion`). */
      readonly topicIds?: readonly number[]
    })
  | StopReplica
  | {
      readonly kind: "StopReplicaResponse"
      readonly topic: TopicName
      readonly topicId: number
      readonly controllerEpoch: number
    }
