import { type BrokerId, type PartitionName, topicOf } from "../../broker/index.ts"
import type { AlterPartitionError, IsrChange } from "../../broker/messages.ts"
import type { Metadata } from "../state.ts"
import { isActive, type Rules, withChange } from "./elections.ts"

interface Request {
  readonly broker: BrokerId
  readonly brokerEpoch: number
  readonly partition: PartitionName
  readonly change: IsrChange
}

/** A leader asks for a new ISR. Returns the metadata with it, or why it is refused (ReplicationControlManager.alterPartition). */
export function withAlteredPartition(
  rules: Rules,
  metadata: Metadata,
  request: Request,
): Metadata | AlterPartitionError {
  const { partition, change } = request
  const refused = refusal(rules, metadata, request)
  if (refused !== null) return refused
  const before = metadata.partitions[partition]
  if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
  // A leader that was elected uncleanly says in this request that it has recovered.
  const recovered = {
    ...metadata,
    partitions: { ...metadata.partitions, [partition]: { ...before, isRecovering: false } },
  }
  return withChange(rules, recovered, partition, { isr: change.isr })
}

function refusal(
  rules: Rules,
  { brokers, topics, partitions }: Metadata,
  { broker, brokerEpoch, partition, change }: Request,
): AlterPartitionError | null {
  if (brokers[broker]?.epoch !== brokerEpoch) return "STALE_BROKER_EPOCH"
  const stored = partitions[partition]
  if (stored === undefined || topics[topicOf(partition)]?.topicId !== change.topicId) return "UNKNOWN_TOPIC_ID"
  const { leaderEpoch, partitionEpoch, isr, brokerEpochs = {} } = change
  if (leaderEpoch > stored.leaderEpoch || partitionEpoch > stored.partitionEpoch) return "NOT_CONTROLLER"
  if (leaderEpoch < stored.leaderEpoch) return "FENCED_LEADER_EPOCH"
  if (stored.leader !== broker) return "INVALID_REQUEST"
  if (partitionEpoch < stored.partitionEpoch) return "INVALID_UPDATE_VERSION"
  if (!isr.includes(broker) || !isr.every((member) => stored.replicas.includes(member))) return "INVALID_REQUEST"
  const isFormer = (member: BrokerId): boolean =>
    brokerEpochs[member] !== undefined && brokerEpochs[member] !== brokers[member]?.epoch
  if (isr.some(isFormer)) return "INELIGIBLE_REPLICA"
  const isEligible = (member: BrokerId): boolean => isActive({ brokers }, member)
  return rules.isrEligibility === "checked" && !isr.every(isEligible) ? "INELIGIBLE_REPLICA" : null
}
