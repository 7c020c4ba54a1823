import type { PartitionStatus, ServedCluster } from "../../../serve/index.ts"
import { QuorateError } from "../../../support/errors.ts"
import { listUsed } from "../judge/events.ts"
import type { KafkaRunContext } from "./context.ts"

type Partition = PartitionStatus & { readonly topic: string; readonly index: number }

/** The partitions of the application's topics, named as the faults take them. */
export const partitionsOf = (cluster: ServedCluster, internal = false): readonly Partition[] =>
  Object.entries(cluster.status({ internal }).partitions).map(([name, status]) => {
    const dash = name.lastIndexOf("-")
    return { ...status, topic: name.slice(0, dash), index: Number(name.slice(dash + 1)) }
  })

/** What a partition holds, or nothing while it has no leader. */
export function unlessLeaderless<T>(read: () => readonly T[]): readonly T[] {
  try {
    return read()
  } catch (error) {
    if (error instanceof QuorateError) return []
    throw error
  }
}

/** The partitions that the application depends on, with the internal ones. */
export function partitionsInUse({ cluster, setup, journal: { events } }: KafkaRunContext): readonly Partition[] {
  const topics = [...setup.input, ...setup.output, ...listUsed(events, "reads"), ...listUsed(events, "writes")]
  return partitionsOf(cluster, true).filter(({ topic }) => topics.includes(topic) || topic.startsWith("__"))
}
