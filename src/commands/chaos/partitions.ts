import type { PartitionStatus, ServedCluster } from "../../serve/index.ts"
import { QuorateError } from "../../support/errors.ts"

/** The partitions of the application's topics, named as the faults take them. */
export const partitionsOf = (cluster: ServedCluster): readonly (PartitionStatus & { topic: string; index: number })[] =>
  Object.entries(cluster.status().partitions).map(([name, status]) => {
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
