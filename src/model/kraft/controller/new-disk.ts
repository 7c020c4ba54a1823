import type { BrokerId, PartitionName } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import { hasOnlineDirectory, withDirectory } from "./directories.ts"
import { type ControllerRules, withChange } from "./elections.ts"
import { withBothChanges } from "./simultaneous-changes.ts"

/**
 * A broker reports the log directory of a replica. That is a change of the partition, but its election still goes by the old
 * directory. So a broker with a new disk does not lead before the next change. If the reported directory has failed since, a
 * second change takes the replica out of the ISR (ReplicationControlManager.handleAssignReplicasToDirs).
 */
export function withAssignedDirectory(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  partition: PartitionName,
): MetadataImage {
  const before = metadata.partitions[partition]
  if (before === undefined) return metadata
  const changed = withChange(rulesOfReport(rules), metadata, partition, { election: "usual" })
  const after = changed.partitions[partition] ?? before
  // The report is a record of its own, so it raises the partition epoch even if nothing else changes. Without a leader,
  // the last known leader stays, also where `rulesOfReport` has turned the ELR off.
  const lastLeader = after.leader === null ? (after.lastLeader ?? before.lastLeader) : null
  const reported = { ...after, lastLeader, partitionEpoch: before.partitionEpoch + 1 }
  const partitions = { ...changed.partitions, [partition]: reported }
  const assigned = withDirectory({ ...changed, partitions }, broker, partition, "settled")
  if (hasOnlineDirectory(assigned, broker, partition)) return assigned
  const isr = before.isr.filter((member) => member !== broker)
  // Kafka builds both records from the metadata before the request, and then applies one after the other.
  return withBothChanges(metadata, assigned, withChange(rules, metadata, partition, { isr, without: broker }))
}

/**
 * Before 4.3 (apache/kafka#20716), this one change was built as if the cluster had no eligible leader replicas. That empties the
 * ELR, and leaves the last known leader as it is.
 */
const rulesOfReport = (rules: ControllerRules): ControllerRules =>
  rules.elrOnNewDisk === "cleared" ? { ...rules, eligibleLeaderReplicas: "off" } : rules
