import type { BrokerId } from "../../broker/index.ts"
import type { Metadata } from "../state.ts"
import { isAmong } from "./directories.ts"
import { type Rules, withChange } from "./elections.ts"

/**
 * A broker reports that its replicas are on its new disk. Each report is a change of the partition, but its election still goes
 * by the old directory. So the broker does not lead before the next change (ReplicationControlManager.handleAssignReplicasToDirs).
 */
export function withAssignedDirectories(rules: Rules, metadata: Metadata, broker: BrokerId): Metadata {
  const known = metadata.brokers[broker]
  if (known === undefined) return metadata
  const { onOldDisk, ...registration } = known
  const partitions = Object.entries(metadata.partitions).map(([partition, before]) => {
    if (!isAmong(metadata, onOldDisk, partition) || !before.replicas.includes(broker)) return [partition, before]
    const after = withChange(rules, metadata, partition, { election: "usual" }).partitions[partition]
    return [partition, { ...after, partitionEpoch: before.partitionEpoch + 1 }]
  })
  const brokers = { ...metadata.brokers, [broker]: registration }
  return { ...metadata, brokers, partitions: Object.fromEntries(partitions) }
}
