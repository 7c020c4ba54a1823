// Tells the states of the models apart. A Kafka cluster with ZooKeeper has a state of both kinds.

import type { KafkaClusterState } from "../../../properties/kafka/stored-partitions.ts"
import type { ZooKeeperState } from "../../model/zookeeper/index.ts"

export const isKafkaState = (state: object): state is KafkaClusterState => "replicas" in state
export const isZooKeeperState = (state: object): state is ZooKeeperState => "zkClients" in state
