import { type BrokerId, type PartitionName, topicOf } from "../../broker/index.ts"
import type { AlterPartitionError, IsrChange } from "../../broker/messages.ts"
import { withValues } from "../../tables.ts"
import type { MetadataImage } from "../state.ts"
import { acceptsInactiveMembers, refusesOfflineMember } from "./alter-partition.variants.ts"
import { type ControllerRules, isActive, withChange } from "./elections.ts"

interface Request {
  readonly broker: BrokerId
  readonly brokerEpoch: number
  readonly partition: PartitionName
  readonly change: IsrChange
}

/**
 * Why the controller rejects a leader's request for a new ISR, or null if it accepts it. The request must come from the
 * current leader, and must build on the current state of the partition. Each member of the new ISR must be a replica whose
 * broker is neither fenced nor shutting down, and has not restarted since it fetched.
 * Source: ReplicationControlManager.validateAlterPartitionData, ineligibleReplicasForIsr.
 */
function checkIsrChange(
  rules: ControllerRules,
  { brokers, topics, partitions }: MetadataImage,
  { broker, brokerEpoch, partition, change }: Request,
): AlterPartitionError | null {
  if (brokers[broker]?.epoch !== brokerEpoch) return "STALE_BROKER_EPOCH"
  const stored = partitions[partition]
  if (stored === undefined || topics[topicOf(partition)]?.topicId !== change.topicId) return "UNKNOWN_TOPIC_ID"

  const { leaderEpoch, partitionEpoch, isr, brokerEpochs = {} } = change
  // Only a later controller can have given the leader newer epochs.
  if (leaderEpoch > stored.leaderEpoch || partitionEpoch > stored.partitionEpoch) return "NOT_CONTROLLER"
  if (leaderEpoch < stored.leaderEpoch) return "FENCED_LEADER_EPOCH"
  if (stored.leader !== broker) return "INVALID_REQUEST"
  if (partitionEpoch < stored.partitionEpoch) return "INVALID_UPDATE_VERSION"

  if (!isr.includes(broker) || !isr.every((member) => stored.replicas.includes(member))) return "INVALID_REQUEST"
  const hasRestarted = (member: BrokerId): boolean =>
    brokerEpochs[member] !== undefined && brokerEpochs[member] !== brokers[member]?.epoch
  if (isr.some(hasRestarted)) return "INELIGIBLE_REPLICA"
  if (refusesOfflineMember(rules, { brokers, topics, partitions }, partition, isr)) return "INELIGIBLE_REPLICA"
  if (acceptsInactiveMembers(rules)) return null
  return isr.every((member) => isActive({ brokers }, member)) ? null : "INELIGIBLE_REPLICA"
}

/** A leader asks for a new ISR. Returns the metadata with it, or why it is rejected (ReplicationControlManager.alterPartition). */
export function withAlteredPartition(
  rules: ControllerRules,
  metadata: MetadataImage,
  request: Request,
): MetadataImage | AlterPartitionError {
  const { partition, change } = request
  const refused = checkIsrChange(rules, metadata, request)
  if (refused !== null) return refused
  const before = metadata.partitions[partition]
  if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
  // A leader that was elected uncleanly says in this request that it has recovered.
  const recovered = {
    ...metadata,
    partitions: withValues(metadata.partitions, [[partition, { ...before, isRecovering: false }]]),
  }
  return withChange(rules, recovered, partition, { isr: change.isr })
}
