/**
 * What the KRaft controller knows about the log directory of each replica (KIP-858). The model has no directory ids. A
 * broker's registration lists only the exceptions: replicas in a failed directory (`offline`), on a disk that has been
 * replaced (`onOldDisk`), or without a reported directory (`unassigned`). A replica of the first two kinds cannot be
 * elected. Each list maps a partition to its topic id, so that it does not apply to a later topic of the same name.
 */
import { type BrokerId, type PartitionName, topicOf } from "../../broker/index.ts"
import { withValues } from "../../tables.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { BrokerRegistration, MetadataImage, ReplicaTopicIds } from "../state.ts"
import type { ControllerDecision } from "./decision.ts"

/** Before 3.7 (KIP-858), the controller did not know the log directory of a replica. */
export const tracksDirectories = (rules: KraftBehaviour): boolean => rules.replicaDirectories === "tracked"

/** Whether a new replica has no log directory until its broker has reported one (ClusterControlManager.defaultDir). */
export const waitsForReports = (rules: KraftBehaviour): boolean =>
  rules.directoryAssignment === "reported" && tracksDirectories(rules)

/** Whether some replicas include that of a partition, and not one of an earlier topic of the same name. */
export function isAmong(
  { topics }: MetadataImage,
  replicas: ReplicaTopicIds | undefined,
  partition: PartitionName,
): boolean {
  const topicId = replicas?.[partition]
  return topicId !== undefined && topicId === topics[topicOf(partition)]?.topicId
}

/** Whether the controller has a replica in a log directory that its broker can use (ClusterControlManager.hasOnlineDir). */
export function hasOnlineDirectory(metadata: MetadataImage, broker: BrokerId, partition: PartitionName): boolean {
  const { offline, onOldDisk, unassigned } = metadata.brokers[broker] ?? {}
  if (isAmong(metadata, unassigned, partition)) return true
  return !isAmong(metadata, offline, partition) && !isAmong(metadata, onOldDisk, partition)
}

/** Whether the controller has a replica in the log directory in which its broker keeps it. */
export function knowsDirectory(metadata: MetadataImage, broker: BrokerId, partition: PartitionName): boolean {
  if (metadata.partitions[partition]?.replicas.includes(broker) !== true) return false
  const { onOldDisk, unassigned } = metadata.brokers[broker] ?? {}
  return !isAmong(metadata, onOldDisk, partition) && !isAmong(metadata, unassigned, partition)
}

/** The replicas that the controller has in some log directory of a broker. */
export const assignedReplicas = (metadata: MetadataImage, broker: BrokerId): ReplicaTopicIds =>
  Object.fromEntries(
    Object.entries(metadata.partitions)
      .filter(([, { replicas }]) => replicas.includes(broker))
      .filter(([partition]) => !isAmong(metadata, metadata.brokers[broker]?.unassigned, partition))
      .map(([partition]) => [partition, metadata.topics[topicOf(partition)]?.topicId ?? 0]),
  )

/** A registration with other lists of replicas whose directory is not known. An empty list is left out. */
export function withUnknownDirectories(
  registration: BrokerRegistration,
  lists: { readonly onOldDisk?: ReplicaTopicIds | undefined; readonly unassigned?: ReplicaTopicIds | undefined },
): BrokerRegistration {
  const { onOldDisk = {}, unassigned = {}, ...rest } = { ...registration, ...lists }
  return {
    ...rest,
    ...(Object.keys(onOldDisk).length > 0 && { onOldDisk }),
    ...(Object.keys(unassigned).length > 0 && { unassigned }),
  }
}

/**
 * Sets whether a broker's replica is without a log directory. In either case it is not on a replaced disk any more.
 * `settled` removes the replica from both lists, because its directory is known or because it no longer exists.
 */
export function withDirectory(
  metadata: MetadataImage,
  broker: BrokerId,
  partition: PartitionName,
  directory: "unassigned" | "settled",
): MetadataImage {
  const known = metadata.brokers[broker]
  if (known === undefined || (directory === "settled" && !known.onOldDisk && !known.unassigned)) return metadata
  const topicId = directory === "unassigned" ? metadata.topics[topicOf(partition)]?.topicId : undefined
  const registration = withUnknownDirectories(known, {
    onOldDisk: withValues(known.onOldDisk ?? {}, [[partition, undefined]]),
    unassigned: withValues(known.unassigned ?? {}, [[partition, topicId]]),
  })
  return { ...metadata, brokers: { ...metadata.brokers, [broker]: registration } }
}

/** Call it when a partition that had these replicas has others, or is new. Added replicas get the default directory. */
export function withDefaultDirectories(
  rules: KraftBehaviour,
  metadata: MetadataImage,
  partition: PartitionName,
  before: readonly BrokerId[],
): MetadataImage {
  const after = metadata.partitions[partition]?.replicas ?? []
  let now = metadata
  for (const broker of before) if (!after.includes(broker)) now = withDirectory(now, broker, partition, "settled")
  for (const broker of after)
    if (!before.includes(broker))
      now = withDirectory(now, broker, partition, waitsForReports(rules) ? "unassigned" : "settled")
  return now
}

/**
 * Whether a decision elects a broker that was no replica before it. Kafka never gets that far: it looks up the directory of each
 * active candidate, and throws if there is none (ReplicationControlManager.LeaderAcceptor).
 */
const electsNonReplica = (rules: KraftBehaviour, before: MetadataImage, after: MetadataImage): boolean =>
  Object.entries(after.partitions).some(
    ([partition, { leader }]) => leader !== null && before.partitions[partition]?.replicas.includes(leader) === false,
  ) && tracksDirectories(rules)

/** The decision about a request, unless the controller throws on the way to it. */
export const unlessItThrows = (
  rules: KraftBehaviour,
  before: MetadataImage,
  after: MetadataImage,
): ControllerDecision => (electsNonReplica(rules, before, after) ? "UNKNOWN_SERVER_ERROR" : after)
