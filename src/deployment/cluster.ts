import type { ReleaseProfiles } from "../driver/release.ts"
/** The metadata quorum: a ZooKeeper ensemble or KRaft controllers. */
export type MetadataQuorum =
  | {
      readonly kind: "zookeeper"
      readonly servers: number
      /** The groups of a hierarchical quorum. Voters are numbered from 1, regardless of their server ids. */
      readonly groups?: readonly (readonly number[])[]
      readonly weights?: Readonly<Record<string, number>>
    }
  | {
      readonly kind: "kraft"
      readonly controllers: number
      /** Whether some controllers run in the processes of brokers (`process.roles=broker,controller`). */
      readonly onBrokers: boolean
      /** Whether the voters are those of `controller.quorum.voters`. One with a new disk then still votes. */
      readonly isStatic?: boolean | undefined
    }

/** The settings of a topic that decide what it survives. */
export interface ReplicationSettings {
  readonly replicationFactor: number
  readonly minInsyncReplicas: number
  readonly uncleanElection: boolean
}

/** Fills the topic settings of a ZooKeeper ensemble that is checked without Kafka, and so has no topics. */
export const noReplicas: ReplicationSettings = { replicationFactor: 0, minInsyncReplicas: 0, uncleanElection: false }

/** A summary of a cluster, for one topic configuration. */
export interface ClusterSummary extends ReplicationSettings {
  readonly brokers: number
  /** The racks of the brokers, if they are known. */
  readonly racks?: readonly string[]
  readonly metadata: MetadataQuorum
  readonly profiles?: ReleaseProfiles
}

/** The most replicas of a partition, and the most ZooKeeper servers, that `survive` gives the model. */
export const modelSizeMax = 7
