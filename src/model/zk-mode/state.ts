import type { KafkaState } from "../broker/index.ts"

/** The state of a whole cluster: ZooKeeper, brokers, clients and the network between them. */
export type ClusterState = KafkaState
