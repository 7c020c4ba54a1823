import type { Model } from "../../../src/engine/index.ts"
import { type KraftCluster, kraftCluster, kraftClusterConfig, noKraftBudgets } from "../../../src/model/kraft/index.ts"
import { type ClusterState, cluster, clusterConfig, noBudgets } from "../../../src/model/zk-mode/index.ts"

type Given = Readonly<Record<string, unknown>>

const twoBrokers = {
  brokers: 2,
  clients: 1,
  topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } },
}

/** Two brokers with one partition, in which nothing happens but what the budgets allow. */
export const smallCluster = (kafka: Given, budgets: Given): Model<ClusterState> =>
  cluster(
    clusterConfig.parse({
      zookeeper: { servers: 1 },
      start: "settled",
      prompt: ["zookeeper", "control", "checkpoints"],
      inFlight: "kept",
      kafka: { ...twoBrokers, ...kafka },
      budgets: { ...noBudgets, ...budgets },
    }),
  )

/** The same without ZooKeeper. */
export const smallKraftCluster = (kafka: Given, budgets: Given): Model<KraftCluster> =>
  kraftCluster(
    kraftClusterConfig.parse({
      start: "settled",
      prompt: ["control", "checkpoints"],
      inFlight: "kept",
      kafka: { ...twoBrokers, ...kafka },
      budgets: { ...noKraftBudgets, ...budgets },
    }),
  )
