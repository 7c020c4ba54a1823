/**
 * Bugs of the KRaft controller that keep a broker out of the cluster: the controller throws each time that it handles
 * the broker's registration, or the heartbeat that would unfence it. One cause is a deleted topic that is still in the
 * index of eligible leader replicas. The other is a last known leader that a reassignment has removed.
 */
import type { BrokerId } from "../../broker/index.ts"
import type { MetadataImage } from "../state.ts"
import { applyRegistration, type BrokerIncarnation, endsEligibility, unfenceBroker } from "./brokers.ts"
import { type ControllerRules, isActive } from "./elections.ts"
import { listsDeletedTopic } from "./elr-index.ts"
import type { PartitionRegistration } from "./partition.ts"

/** Whether the controller throws at each attempt of a broker to register, and so writes nothing. */
export const failsToRegister = (
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  incarnation: BrokerIncarnation,
): boolean =>
  (listsDeletedTopic(metadata, broker) && endsEligibility(rules, incarnation)) ||
  electsRemovedLastLeader(metadata, () => applyRegistration(rules, metadata, broker, incarnation))

/** Whether the controller throws at each heartbeat that would unfence a broker. */
export const failsToUnfence = (rules: ControllerRules, metadata: MetadataImage, broker: BrokerId): boolean =>
  electsRemovedLastLeader(metadata, () => unfenceBroker(rules, metadata, broker))

/** Whether a reassignment has removed the last known leader of a partition. */
export const hasRemovedLastLeader = ({ lastLeader, replicas }: PartitionRegistration): boolean =>
  lastLeader !== null && !replicas.includes(lastLeader)

/**
 * Whether a decision would elect a removed last leader that is active. Kafka's controller then looks for the directory of a
 * replica that does not exist, and throws (PartitionChangeBuilder.canElectLastKnownLeader, LeaderAcceptor).
 */
const electsRemovedLastLeader = (metadata: MetadataImage, decide: () => MetadataImage): boolean =>
  Object.entries(metadata.partitions).some(([name, partition]) => {
    if (!hasRemovedLastLeader(partition)) return false
    const after = decide()
    const leader = after.partitions[name]?.leader ?? null
    return leader !== null && leader === partition.lastLeader && isActive(after, leader)
  })
