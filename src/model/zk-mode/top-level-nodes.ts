import type { InitialZnode } from "../zookeeper/index.ts"
import { paths } from "./paths.ts"

/** The ZooKeeper nodes that the first broker of a cluster creates when it starts, parents first. */
export const topLevelNodes: readonly InitialZnode[] = [
  "/brokers",
  paths.brokerIds,
  paths.topics,
  "/admin",
  paths.deletions,
  "/config",
  paths.topicConfigs,
  paths.configChanges,
  paths.isrChanges,
].map((path) => ({ path, data: null }))

/** The epoch of the controller before the first one is elected. */
export const firstControllerEpoch: InitialZnode = { path: paths.controllerEpoch, data: 0 }
