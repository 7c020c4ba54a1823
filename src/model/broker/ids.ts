export type BrokerId = number
export type TopicName = string

/** A partition of a topic: `orders-0`. */
export type PartitionName = string

/** A broker's replica of a partition: `2/orders-0`. */
export type ReplicaName = string
