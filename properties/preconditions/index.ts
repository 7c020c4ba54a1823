import type { KraftClusterConfig } from "../../src/model/kraft/index.ts"
import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import type { ZooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { brokerGoalNeeds, controllerGoalNeeds } from "./kafka-goals.ts"
import { administrationNeeds, kafkaPropertyNeeds, recoveryNeeds } from "./kafka-properties.ts"
import { kraftGoalNeeds } from "./kraft-goals.ts"
import type { Needs } from "./need.ts"
import { noticeNeeds } from "./notices.ts"
import { needsOnReplicas } from "./transactions.ts"
import { zooKeeperGoalNeeds } from "./zookeeper-goals.ts"
import { zooKeeperPropertyNeeds } from "./zookeeper-properties.ts"

export { byNeeds } from "./need.ts"

export const needsOfZooKeeper: Needs<ZooKeeperConfig> = { ...zooKeeperPropertyNeeds, ...zooKeeperGoalNeeds }

export const needsOfCluster: Needs<ClusterConfig> = {
  ...zooKeeperGoalNeeds,
  ...kafkaPropertyNeeds,
  ...administrationNeeds,
  ...brokerGoalNeeds,
  ...controllerGoalNeeds,
  ...noticeNeeds,
  ...needsOnReplicas,
}

export const needsOfKraft: Needs<KraftClusterConfig> = {
  ...kafkaPropertyNeeds,
  ...brokerGoalNeeds,
  ...recoveryNeeds,
  ...kraftGoalNeeds,
  ...noticeNeeds,
  ...needsOnReplicas,
}
