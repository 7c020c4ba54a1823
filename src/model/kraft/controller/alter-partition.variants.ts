import { type BrokerId, type DataPlane, type PartitionName, replicaName } from "../../broker/index.ts"
import type { IsrChange } from "../../broker/messages.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { MetadataImage } from "../state.ts"
import { hasOnlineDirectory } from "./directories.ts"

/** Before 3.3 (KIP-841, KAFKA-13916), the controller accepted an ISR with a broker that was fenced or shutting down. */
export const acceptsInactiveMembers = (rules: KraftBehaviour): boolean => rules.isrEligibility === "unchecked"

/**
 * In 3.5 and 3.6 (KAFKA-15221), a leader read the broker epoch of a follower later than its position. So the request could
 * name the follower's next incarnation. Returns the request as if the leader had read the epochs only now.
 */
export function withEpochsReadLate(
  rules: KraftBehaviour,
  state: Pick<DataPlane, "replicas">,
  leader: BrokerId,
  partition: PartitionName,
  change: IsrChange,
): IsrChange {
  if (rules.followerReadings === "once") return change
  const late = state.replicas[replicaName(leader, partition)]?.leadership?.followerEpochs
  return { ...change, brokerEpochs: { ...change.brokerEpochs, ...late } }
}

/** A fix that no release has: a leader uses the controller's response only once it has read the metadata before that change. */
export const waitsForMetadata = (rules: KraftBehaviour, position: number, committedAt: number): boolean =>
  rules.isrAnswers === "afterMetadata" && position < committedAt - 1

/** A fix that no release has: a replica that could not lead, because its disk has failed, does not join the ISR either. */
export const refusesOfflineMember = (
  rules: KraftBehaviour,
  metadata: MetadataImage,
  partition: PartitionName,
  isr: readonly BrokerId[],
): boolean =>
  isr.some(
    (member) =>
      !metadata.partitions[partition]?.isr.includes(member) && !hasOnlineDirectory(metadata, member, partition),
  ) && rules.offlineIsrMember === "refused"
