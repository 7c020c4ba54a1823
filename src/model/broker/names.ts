import { memoizeOne, memoizeTwo } from "../memoized.ts"
import type { ProcessName } from "../network/state.ts"
import type { BrokerId, PartitionName, ReplicaName, TopicName } from "./state.ts"

export const brokerProcess = memoizeOne((broker: BrokerId): ProcessName => `broker${broker}`)
export const clientProcess = memoizeOne((client: number): ProcessName => `client${client}`)

export const partitionName = (topic: TopicName, index: number): PartitionName => `${topic}-${index}`
export const topicOf = memoizeOne(
  (partition: PartitionName): TopicName => partition.slice(0, partition.lastIndexOf("-")),
)
export const indexOf = (partition: PartitionName): number => Number(partition.slice(partition.lastIndexOf("-") + 1))
export const replicaName = memoizeTwo(
  (broker: BrokerId, partition: PartitionName): ReplicaName => `${broker}/${partition}`,
)

/** The paths of the ZooKeeper nodes that Kafka uses (`ZkData.scala`). */
export const paths = {
  controller: "/controller",
  controllerEpoch: "/controller_epoch",
  cluster: "/cluster",
  clusterId: "/cluster/id",
  brokerIds: "/brokers/ids",
  brokerId: memoizeOne((broker: BrokerId) => `/brokers/ids/${broker}`),
  topics: "/brokers/topics",
  topic: memoizeOne((topic: TopicName) => `/brokers/topics/${topic}`),
  partitions: memoizeOne((topic: TopicName) => `/brokers/topics/${topic}/partitions`),
  partition: memoizeOne(
    (partition: PartitionName) => `/brokers/topics/${topicOf(partition)}/partitions/${indexOf(partition)}`,
  ),
  state: memoizeOne(
    (partition: PartitionName) => `/brokers/topics/${topicOf(partition)}/partitions/${indexOf(partition)}/state`,
  ),
  reassignments: "/admin/reassign_partitions",
  deletions: "/admin/delete_topics",
  deletion: memoizeOne((topic: TopicName) => `/admin/delete_topics/${topic}`),
  topicConfigs: "/config/topics",
  topicConfig: memoizeOne((topic: TopicName) => `/config/topics/${topic}`),
  isrChanges: "/isr_change_notification",
  isrChange: "/isr_change_notification/isr_change_",
  configChanges: "/config/changes",
  configChange: "/config/changes/config_change_",
} as const
