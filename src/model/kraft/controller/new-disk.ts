import type { BrokerId } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import { isAmong } from "./directories.ts"
import { type ControllerRules, withChange } from "./elections.ts"

/**
 * A broker reports that its replicas are on its new disk. Each report is a change of the partition, but its election still goes
 * by the old directory. So the broker does not lead before the next change (ReplicationControlManager.handleAssignReplicasToDirs).
 */
export function withAssignedDirectories(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
): MetadataImage {
  const known = metadata.brokers[broker]
  if (known === undefined) return metadata
  const { onOldDisk, ...registration } = known
  let now = metadata
  for (const [partition, before] of Object.entries(metadata.partitions)) {
    if (!isAmong(metadata, onOldDisk, partition) || !before.replicas.includes(broker)) continue
    const changed = withChange(rulesOfReport(rules), now, partition, { election: "usual" })
    const after = changed.partitions[partition] ?? before
    const lastLeader = after.leader === null ? (after.lastLeader ?? before.lastLeader) : null
    const reported = { ...after, lastLeader, partitionEpoch: before.partitionEpoch + 1 }
    now = { ...changed, partitions: { ...changed.partitions, [partition]: reported } }
  }
  return { ...now, brokers: { ...now.brokers, [broker]: registration } }
}

/**
 * Before 4.3 (apache/kafka#20716), this one change was built as if the cluster had no eligible leader replicas. That empties the
 * ELR, and leaves the last known leader as it is.
 */
const rulesOfReport = (rules: ControllerRules): ControllerRules =>
  rules.elrOnNewDisk === "cleared" ? { ...rules, eligibleLeaderReplicas: "off" } : rules
