import { type BrokerId, type PartitionName, topicOf } from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { MetadataImage, ReplicaTopicIds } from "../state.ts"
import type { ControllerDecision } from "./decision.ts"

/** Before 3.7 (KIP-858), the controller did not know the log directory of a replica. */
export const tracksDirectories = (rules: KraftBehaviour): boolean => rules.replicaDirectories === "tracked"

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
  const { offline, onOldDisk } = metadata.brokers[broker] ?? {}
  return !isAmong(metadata, offline, partition) && !isAmong(metadata, onOldDisk, partition)
}

/** All replicas that the controller has assigned to a broker. */
export const replicasOn = ({ topics, partitions }: MetadataImage, broker: BrokerId): ReplicaTopicIds =>
  Object.fromEntries(
    Object.entries(partitions)
      .filter(([, { replicas }]) => replicas.includes(broker))
      .map(([partition]) => [partition, topics[topicOf(partition)]?.topicId ?? 0]),
  )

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
