/**
 * What the KRaft controller decides when a broker registers, is fenced or unfenced, shuts down, or reports a failed log
 * directory. Each function takes the metadata and returns the metadata after the decision. The ELR of a partition is
 * its set of eligible leader replicas (KIP-966).
 */
import type { BrokerId, PartitionName } from "../../broker/index.ts"
import type { BrokerRegistration, MetadataImage, ReplicaTopicIds } from "../state.ts"
import {
  assignedReplicas,
  isAmong,
  knowsDirectory,
  waitsForReports,
  withDirectory,
  withUnknownDirectories,
} from "./directories.ts"
import { type ControllerRules, withChanges } from "./elections.ts"
import { countStaleEntries, withRepeatedChanges } from "./elr-index.ts"

const withBroker = (metadata: MetadataImage, broker: BrokerId, registration: BrokerRegistration): MetadataImage => ({
  ...metadata,
  brokers: { ...metadata.brokers, [broker]: registration },
})

/**
 * A broker leaves all ISRs, and other replicas lead in its place. `withChanges` applies the returned change to each
 * partition and holds its election, in which the broker `without` cannot win.
 */
const withoutReplicasOf = (rules: ControllerRules, metadata: MetadataImage, broker: BrokerId): MetadataImage =>
  withChanges(rules, metadata, ({ isr, leader }) =>
    isr.includes(broker) || leader === broker
      ? { isr: isr.filter((member) => member !== broker), without: broker }
      : undefined,
  )

/**
 * A broker leaves all ISRs, and after an unclean stop all ELRs. The controller finds the partitions through its index
 * from brokers to ELRs, so it also visits those for which that index has a stale entry.
 */
function withIndexedPartitionsChanged(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  stoppedUncleanly: readonly BrokerId[],
): MetadataImage {
  const after = withChanges(rules, metadata, ({ isr, elr, leader }, partition) =>
    [...isr, ...elr, leader].includes(broker) || countStaleEntries(metadata, broker, partition) > 0
      ? { isr: isr.filter((member) => member !== broker), stoppedUncleanly, without: broker }
      : undefined,
  )
  // Kafka writes the change of a partition once for each entry in the index, so stale entries raise its epochs further.
  return withRepeatedChanges(metadata, after, broker)
}

/** A process of a broker that has just started. */
export interface BrokerIncarnation {
  readonly epoch: number
  readonly hasStoppedCleanly: boolean
  readonly disk?: number | undefined
}

/**
 * A process of a broker registers. What its last process had is cleaned up first. If that one has not completed a
 * controlled shutdown, it may have lost records, and is no longer eligible (ClusterControlManager.registerBroker,
 * ReplicationControlManager.handleBrokerShutdown).
 */
export function applyRegistration(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  incarnation: BrokerIncarnation,
): MetadataImage {
  const before = metadata.brokers[broker]
  const { epoch, disk } = incarnation
  const registration = withUnknownDirectories(
    { epoch, isFenced: true, isStopping: false, ...(disk && { disk }) },
    {
      // With a new disk, all replicas that the controller had in a directory are on the old one, and cannot lead.
      onOldDisk: disk === before?.disk ? before?.onOldDisk : assignedReplicas(metadata, broker),
      unassigned: waitsForReports(rules) ? before?.unassigned : undefined,
    },
  )
  if (before === undefined) return withBroker(metadata, broker, registration)
  if (skipsCleanUp(rules, before)) return withBroker(metadata, broker, registration)
  const cleaned = endsEligibility(rules, incarnation)
    ? withIndexedPartitionsChanged(rules, metadata, broker, [broker])
    : withoutReplicasOf(rules, metadata, broker)
  return withBroker(cleaned, broker, registration)
}

/** Whether the controller takes a broker that registers out of all ELRs. */
export const endsEligibility = (rules: ControllerRules, { hasStoppedCleanly }: BrokerIncarnation): boolean =>
  !hasStoppedCleanly && !overlooksUncleanStop(rules) && rules.eligibleLeaderReplicas === "on"

/**
 * A process that is registered registers again, and keeps its epoch and state (ClusterControlManager.registerBroker).
 * `epoch` is the offset of the new record. The broker must have read `amendedAt` before it can be unfenced.
 */
export function applyReregistration(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  epoch: number,
): MetadataImage {
  const before = metadata.brokers[broker]
  if (before === undefined) return metadata
  if (!renewsEpoch(rules)) return withBroker(metadata, broker, { ...before, amendedAt: epoch })
  return withBroker(metadata, broker, { ...before, epoch, isFenced: before.isFenced || fencesAgain(rules) })
}

/** The controller has not heard of a broker for too long (ReplicationControlManager.handleBrokerFenced). */
export function fenceBroker(rules: ControllerRules, metadata: MetadataImage, broker: BrokerId): MetadataImage {
  const registration = metadata.brokers[broker]
  if (registration === undefined) return metadata
  const without = withoutReplicasOf(rules, metadata, broker)
  return withBroker(without, broker, { ...registration, isFenced: true, isStopping: false })
}

/** A broker may lead from now on, and leads partitions that have no leader at once (handleBrokerUnfenced). */
export function unfenceBroker(rules: ControllerRules, metadata: MetadataImage, broker: BrokerId): MetadataImage {
  const registration = metadata.brokers[broker]
  if (registration === undefined) return metadata
  const { amendedAt: _, ...kept } = registration
  const active = withBroker(metadata, broker, { ...kept, isFenced: false, isStopping: false })
  return withChanges(rules, active, ({ leader }) => (leader === null ? {} : undefined))
}

/** A broker wants to stop, and gives up what it leads (handleBrokerInControlledShutdown). */
export function beginControlledShutdown(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
): MetadataImage {
  const registration = metadata.brokers[broker]
  if (registration === undefined) return metadata
  return withoutReplicasOf(rules, withBroker(metadata, broker, { ...registration, isStopping: true }), broker)
}

/**
 * The controller records a broker's replicas in failed log directories as `offline`. The broker has never told it the
 * directory of the `unreported` replicas, so it cannot know that those have failed, and they are marked as
 * `unassigned`. With `directoryAssignment: reported`, they have that mark already.
 */
export function withOfflineDirectories(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  offline: ReplicaTopicIds,
  unreported: ReplicaTopicIds = {},
): MetadataImage {
  const registration = metadata.brokers[broker]
  if (registration === undefined) return metadata
  let known = withBroker(metadata, broker, { ...registration, offline })
  for (const partition of waitsForReports(rules) ? [] : Object.keys(offline))
    if (isAmong(known, unreported, partition)) known = withDirectory(known, broker, partition, "unassigned")
  return known
}

/** Replicas in newly failed log directories also leave their ISRs, and others lead in their place (handleDirectoriesOffline). */
export function withOffline(
  rules: ControllerRules,
  metadata: MetadataImage,
  broker: BrokerId,
  offline: ReplicaTopicIds,
  unreported?: ReplicaTopicIds,
): MetadataImage {
  const known = withOfflineDirectories(rules, metadata, broker, offline, unreported)
  const isLost = (partition: PartitionName): boolean =>
    isAmong(known, offline, partition) &&
    !isAmong(known, metadata.brokers[broker]?.offline, partition) &&
    knowsDirectory(known, broker, partition)
  return withChanges(rules, known, ({ isr }, partition) =>
    isLost(partition) ? { isr: isr.filter((member) => member !== broker) } : undefined,
  )
}

/** A broker is gone for good (handleBrokerUnregistered). */
export function removeRegistration(rules: ControllerRules, metadata: MetadataImage, broker: BrokerId): MetadataImage {
  const cleaned = withIndexedPartitionsChanged(rules, metadata, broker, [])
  const { [broker]: _, ...brokers } = cleaned.brokers
  return { ...cleaned, brokers }
}

/**
 * Before 4.0 (KAFKA-18106), a registration changed no partition, except to update eligible replicas. So a broker that returned
 * before it was fenced led on, perhaps without its last records.
 */
const skipsCleanUp = (rules: ControllerRules, { isFenced }: BrokerRegistration): boolean =>
  (!isFenced || rules.eligibleLeaderReplicas === "off") && rules.returnBeforeFencing === "ignored"

/** KAFKA-18635: the replicas of a broker that was killed stayed eligible. */
const overlooksUncleanStop = (rules: ControllerRules): boolean => rules.uncleanStop === "unnoticed"

/** Before 3.9 (KAFKA-16952), a running broker that registered again got a new broker epoch. */
export const renewsEpoch = (rules: ControllerRules): boolean => rules.registeredAgain !== "amended"

/** In 3.7.0 (KAFKA-16757), it was fenced too. */
const fencesAgain = (rules: ControllerRules): boolean => rules.registeredAgain === "fenced"
