import type { KraftClusterConfig } from "../../src/model/kraft/index.ts"
import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import type { ZooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { brokerGoalPreconditions, controllerGoalPreconditions } from "./kafka-goals.ts"
import { administrationPreconditions, kafkaPropertyPreconditions, recoveryPreconditions } from "./kafka-properties.ts"
import { kraftGoalPreconditions } from "./kraft-goals.ts"
import { lossPreconditions } from "./losses.ts"
import { noticePreconditions } from "./notices.ts"
import type { Preconditions } from "./precondition.ts"
import { replicatedPreconditions } from "./transactions.ts"
import { zooKeeperGoalPreconditions } from "./zookeeper-goals.ts"
import { zooKeeperPropertyPreconditions } from "./zookeeper-properties.ts"

export { splitByPreconditions } from "./precondition.ts"

export const zooKeeperPreconditions: Preconditions<ZooKeeperConfig> = {
  ...zooKeeperPropertyPreconditions,
  ...zooKeeperGoalPreconditions,
}

export const clusterPreconditions: Preconditions<ClusterConfig> = {
  ...zooKeeperGoalPreconditions,
  ...kafkaPropertyPreconditions,
  ...administrationPreconditions,
  ...brokerGoalPreconditions,
  ...controllerGoalPreconditions,
  ...noticePreconditions,
  ...lossPreconditions,
  ...replicatedPreconditions,
}

export const kraftPreconditions: Preconditions<KraftClusterConfig> = {
  ...kafkaPropertyPreconditions,
  ...brokerGoalPreconditions,
  ...recoveryPreconditions,
  ...kraftGoalPreconditions,
  ...noticePreconditions,
  ...lossPreconditions,
  ...replicatedPreconditions,
}
