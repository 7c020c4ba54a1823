import { noKraftBudgets } from "../../src/model/kraft/index.ts"
import type { MutantConfig, PropertyMutant } from "./mutant.ts"
import { orders, smallConfig } from "./small-clusters.ts"

/** One broker fails for good. What works depends on the settings of the topic, and these are legal. */
const oneIsGone: MutantConfig = smallConfig(
  2,
  1,
  { brokersRemoved: 1 },
  { prompt: ["clients", "zookeeper", "control", "checkpoints"] },
)

/** Configurations that do not survive a fault which lasts. */
export const lastingFaultMutants: readonly PropertyMutant[] = [
  {
    property: "partitions-are-led",
    system: "cluster",
    wrong: "a partition has one replica, and its broker is gone",
    config: oneIsGone,
    set: { "kafka.topics.orders.replicationFactor": 1 },
  },
  {
    property: "writes-go-on",
    system: "cluster",
    wrong: "min.insync.replicas is as large as the replication factor, and a broker is gone",
    config: oneIsGone,
    set: { "kafka.topics.orders.minInsyncReplicas": 2 },
  },
  {
    property: "reads-go-on",
    system: "cluster",
    wrong: "a partition has one replica, and its broker is gone",
    config: oneIsGone,
    set: { "kafka.topics.orders.replicationFactor": 1 },
  },
  {
    property: "writes-go-on",
    system: "kraft",
    wrong: "min.insync.replicas is as large as the replication factor, and a broker is gone",
    config: {
      kafka: { brokers: 3, clients: 1, topics: orders(2, 1) },
      start: "settled",
      prompt: ["clients", "control", "checkpoints"],
      budgets: { ...noKraftBudgets, brokersRemoved: 1 },
    },
    set: { "kafka.topics.orders.minInsyncReplicas": 2 },
  },
]
