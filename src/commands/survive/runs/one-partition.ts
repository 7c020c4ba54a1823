// Builds the small model in which `survive` runs everything: one partition, and one broker for each of its replicas.

import { type ClusterSummary, modelSizeMax } from "../../../deployment/cluster.ts"
import { type ClusterDriver, newDriver } from "../../../driver/driver.ts"
import { withReleaseRules } from "../../../driver/release.ts"
import { kraftCluster, kraftClusterConfig, metadataInLog, noKraftBudgets } from "../../../model/kraft/index.ts"
import { clusterConfig, cluster as clusterModel, metadataInZooKeeper, noBudgets } from "../../../model/zk-mode/index.ts"
import { cached } from "../../../support/collections.ts"

/** The partition that is written and read, and the topic that is created, to see whether that still works. */
export const partition = "orders-0"
export const newTopic = "created"

/**
 * What a model is made of. Brokers without a replica change nothing for a partition, so the model has one broker for
 * each replica.
 */
export type PartitionModelConfig = Omit<ClusterSummary, "brokers" | "racks">

/** More than any run here needs, so that no event is rejected because its budget is spent. */
const plenty = 100

const anything = {
  brokerCrashes: plenty,
  controlledShutdowns: plenty,
  lostDisks: plenty,
  lostTails: plenty,
  records: plenty,
  topicsCreated: plenty,
  cuts: plenty,
}

const drivers = new Map<string, ClusterDriver>()

/** The model of one partition at rest, in which broker 1 leads and anything may happen. Equal settings share one. */
export function getDriver(settings: PartitionModelConfig): ClusterDriver {
  const { replicationFactor, minInsyncReplicas, uncleanElection, metadata, profiles } = settings
  const quorum = metadata.kind === "kraft" ? null : metadata
  const key = JSON.stringify([replicationFactor, minInsyncReplicas, uncleanElection, quorum, profiles])
  return cached(drivers, key, () => createDriver(settings))
}

/** Builds the model of one partition without the cache. `allowed` has its budgets, and by default anything may happen. */
export function createDriver(
  settings: PartitionModelConfig,
  allowed?: Readonly<Record<string, number>>,
): ClusterDriver {
  const { metadata, uncleanElection, replicationFactor } = settings
  const minInsyncReplicas = Math.min(settings.minInsyncReplicas, modelSizeMax)
  const topic = { partitions: 1, replicationFactor, minInsyncReplicas }
  const kafka = {
    brokers: replicationFactor,
    acks: ["all", "1"],
    uncleanElection: uncleanElection ? "on" : "off",
    topics: { orders: { ...topic, startIndex: 0 }, [newTopic]: { ...topic, exists: false } },
  }
  // `startIndex: 0` above makes broker 1 the leader. With `inFlight: "kept"`, a network partition delays the messages
  // in flight and does not drop them. `withReleaseRules` below gives the model the rules of the cluster's releases.
  const common = { kafka, start: "settled", inFlight: "kept" }
  if (metadata.kind === "kraft") {
    const ofKraft = { ...noKraftBudgets, ...(allowed ?? { ...anything, controllerFailovers: plenty }) }
    const config = kraftClusterConfig.parse({ ...common, budgets: ofKraft, prompt: ["clients", "checkpoints"] })
    return newDriver(settings, withReleaseRules(settings, config), kraftCluster, metadataInLog)
  }
  const { kind: _, ...zookeeper } = metadata
  const ofZooKeeper = { ...noBudgets, ...(allowed ?? { ...anything, serverCrashes: plenty }) }
  const config = clusterConfig.parse({
    ...common,
    zookeeper,
    budgets: ofZooKeeper,
    prompt: ["clients", "zookeeper", "control", "checkpoints"],
  })
  return newDriver(settings, withReleaseRules(settings, config), clusterModel, metadataInZooKeeper)
}
