import type { PartitionName } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import type { ControllerDecision } from "./decision.ts"
import { unlessItThrows } from "./directories.ts"
import { automaticElection, type ControllerRules, withChange } from "./elections.ts"

/**
 * An administrator asks for an election. The controller reports success if the partition changes at all, even if it does not get
 * the leader that was asked for (ReplicationControlManager.electLeader).
 */
export function withElection(
  rules: ControllerRules,
  metadata: MetadataImage,
  partition: PartitionName,
  election: "preferred" | "unclean",
): ControllerDecision {
  const before = metadata.partitions[partition]
  if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
  const isPreferred = election === "preferred"
  if (isPreferred ? before.leader === before.replicas[0] : before.leader !== null) return "ELECTION_NOT_NEEDED"
  const after = withChange(rules, metadata, partition, { election })
  if (after !== metadata) return unlessItThrows(rules, metadata, after)
  return isPreferred ? "PREFERRED_LEADER_NOT_AVAILABLE" : "ELIGIBLE_LEADERS_NOT_AVAILABLE"
}

/**
 * The controller's timers give a partition without a leader to a replica that can lead by now (maybeBalancePartitionLeaders,
 * maybeElectUncleanLeaders). Even if they elect nobody, they clear an ELR that is outdated. The metadata stays the same object if
 * nothing changes.
 */
export function withPeriodicElection(
  rules: ControllerRules,
  metadata: MetadataImage,
  partition: PartitionName,
): MetadataImage {
  if (metadata.partitions[partition]?.leader !== null) return metadata
  const election = automaticElection(rules, metadata, partition) === "unclean" ? "unclean" : "preferred"
  const decision = withElection(rules, metadata, partition, election)
  return typeof decision === "string" ? metadata : decision
}

/**
 * The periodic check holds a preferred election for a partition that another replica leads (maybeBalancePartitionLeaders). The
 * metadata stays the same object if nothing changes. A replaced election rule could move the leader in every check, so that the
 * cluster never comes to rest. The check therefore leaves a partition alone if a third replica would get it.
 */
export function withRebalancedLeader(
  rules: ControllerRules,
  metadata: MetadataImage,
  partition: PartitionName,
): MetadataImage {
  const leader = metadata.partitions[partition]?.leader ?? null
  if (leader === null) return metadata
  const decision = withElection(rules, metadata, partition, "preferred")
  if (typeof decision === "string") return metadata
  const after = decision.partitions[partition]
  return after?.leader === leader || after?.leader === after?.replicas[0] ? decision : metadata
}
