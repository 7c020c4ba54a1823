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
