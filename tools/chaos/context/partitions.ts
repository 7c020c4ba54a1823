import type { ChaosCluster, ClusterPartition } from "../cluster/interface.ts"
import { isCoordinatorTopic } from "../cluster/internal-topics.ts"
import { listUsed } from "../judge/events.ts"
import type { KafkaRunContext } from "./context.ts"

/** The partitions of the application's topics. */
export const partitionsOf = (cluster: ChaosCluster): readonly ClusterPartition[] =>
  cluster.partitions().filter(({ topic }) => !isCoordinatorTopic(topic))

/** The partitions that the application depends on, with the internal ones. */
export function partitionsInUse({ cluster, setup, journal: { events } }: KafkaRunContext): readonly ClusterPartition[] {
  const topics = [...setup.input, ...setup.output, ...listUsed(events, "reads"), ...listUsed(events, "writes")]
  return cluster.partitions().filter(({ topic }) => topics.includes(topic) || topic.startsWith("__"))
}
