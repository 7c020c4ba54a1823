import type { Draft } from "immer"
import { replicaName } from "../broker/names.ts"
import type { BrokerId, DataPlane, PartitionName } from "../broker/state.ts"
import type { StopReplica } from "./messages.ts"

/** The partitions that a request deletes. */
export const partitionsToDelete = ({ partitions }: Pick<StopReplica, "partitions">): PartitionName[] =>
  partitions.filter(({ deletePartition }) => deletePartition).map(({ partition }) => partition)

/**
 * For the properties: records replicas that a broker should have deleted, but whose request it never received. No
 * controller sends it again.
 */
export function recordMissedDeletions(
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partitions: readonly PartitionName[],
): void {
  for (const partition of partitions) {
    const replica = replicaName(broker, partition)
    if (!draft.history.unstopped.includes(replica)) draft.history.unstopped.push(replica)
  }
}
