import type { Draft } from "immer"
import {
  type BrokerId,
  type CachedPartition,
  type DataPlane,
  type PartitionName,
  replicaName,
  type TopicName,
  topicOf,
} from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { PartitionRegistration } from "../controller/partition.ts"
import { type MetadataSource, type PartitionsKnown, partitionsIn, versionAt } from "../metadata-log.ts"
import type { KraftCluster, MetadataImage } from "../state.ts"
import { deleteReplica } from "./partition-change.ts"

/**
 * Partitions that a broker continues listing although their topics are gone (KAFKA-14894, KAFKA-19383, KAFKA-19497). By the
 * current rules, there are none.
 */
export function findDeletedButListed(
  behaviour: KraftBehaviour,
  state: KraftCluster,
  broker: BrokerId,
  offset: number,
  source: MetadataSource,
): PartitionsKnown {
  const position = state.followers[broker]?.position ?? null
  if (position === null || !canListDeleted(behaviour)) return {}
  const start = versionAt(state.metadataLog, position)
  const end = versionAt(state.metadataLog, offset)
  const unread = state.metadataLog.versions.filter((one) => one.offset > position && one.offset <= offset)
  const seen = [
    state.metadata[broker]?.partitions ?? {},
    ...(behaviour.createdAndDeleted === "created" && source === "records"
      ? unread.map((one) => partitionsIn(one.metadata))
      : []),
  ]
  const isMerged = behaviour.snapshotLoad === "merges" && source === "snapshot"
  // `was` and `is` are the ids under the topic's name before and after this read. A topic that the broker knew properly
  // stays only if a snapshot is merged. Any other id is of a topic that the broker has wrongly kept, or has just seen
  // come and go.
  const isKept = ([partition, { topicId }]: [PartitionName, CachedPartition]): boolean => {
    const [was, is] = [start, end].map(({ metadata }) => metadata.topics[topicOf(partition)]?.topicId)
    if (topicId === was || topicId === is) return topicId === was && is === undefined && isMerged
    // A new topic takes the name.
    return is === undefined || is === was
  }
  return Object.fromEntries(seen.flatMap((known) => Object.entries(known).filter(isKept)))
}

const canListDeleted = (behaviour: KraftBehaviour): boolean =>
  behaviour.createdAndDeleted === "created" ||
  behaviour.snapshotLoad === "merges" ||
  behaviour.clearedTopics === "alsoDeleted"

/**
 * The metadata that a broker ends up with. Under `alsoDeleted`, it differs from the log where a topic was deleted and created
 * again, and then its `min.insync.replicas` was written: the name leads to the topic that the broker knew, which exists again
 * (TopicsDelta.replay of a ClearElrRecord).
 */
export function withRevivedTopics(
  { clearedTopics, eligibleLeaderReplicas }: KraftBehaviour,
  { metadataLog, followers }: KraftCluster,
  broker: BrokerId,
  offset: number,
): MetadataImage {
  const { metadata } = versionAt(metadataLog, offset)
  const position = followers[broker]?.position ?? null
  if (position === null || clearedTopics === "existing" || eligibleLeaderReplicas === "off") return metadata
  const { topics, partitions } = versionAt(metadataLog, position).metadata
  const unread = metadataLog.versions.filter((one) => one.offset > position && one.offset <= offset)
  const isRevived = (topic: TopicName): boolean =>
    unread.some((version, index) => {
      const was = unread[index - 1]?.metadata.topics[topic]
      const is = version.metadata.topics[topic]
      const isSame = was !== undefined && was.topicId === is?.topicId && was.topicId !== topics[topic]?.topicId
      return isSame && was.minInsyncReplicas !== is.minInsyncReplicas
    })
  const revived = Object.keys(topics).filter(isRevived)
  if (revived.length === 0) return metadata
  const ofRevived = Object.entries(partitions).filter(([partition]) => revived.includes(topicOf(partition)))
  return {
    ...metadata,
    topics: { ...metadata.topics, ...Object.fromEntries(revived.map((topic) => [topic, topics[topic]])) },
    partitions: { ...metadata.partitions, ...Object.fromEntries(ofRevived) },
  } as MetadataImage
}

interface Stored {
  readonly next: PartitionRegistration | undefined
  readonly topicId: number | undefined
}

/**
 * Called for each partition when a broker first reads metadata after its start. A stray replica is a log that the
 * metadata does not assign to this broker, or that has another topic id. Before 3.7 (KAFKA-14616) a broker deleted
 * stray replicas too late, and before the release of 3.0 it deleted the wrong ones (KAFKA-13127).
 *
 * Returns true if such a bug has dealt with the replica, so that the caller skips the partition. False if the replica
 * gets the state of its partition like any other, which also replaces those of deleted topics
 * (LogManager.deleteStrayKRaftReplicas).
 */
export function mishandlesStrayReplica(
  { strayReplicas }: Pick<KraftBehaviour, "strayReplicas">,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  { next, topicId }: Stored,
): boolean {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (strayReplicas === "deletedFirst" || replica == null) return false
  const isStray = next?.replicas.includes(broker) !== true || replica.topicId !== topicId
  if (strayReplicas === "deletedLast" && !isStray) return false
  if (strayReplicas === "deletedLast" || !isStray) deleteReplica(draft, broker, partition)
  return true
}

/** Before 3.0 (KAFKA-13198), a broker went on with its replica of a partition that was given to others. */
export const keepsRemovedReplica = (rules: KraftBehaviour): boolean => rules.removedReplicas === "kept"

/** A fix that no release has: a higher min.insync.replicas counts for the partition changes that are read with it (`raised-min-isr`). */
export const raisesMinIsrFirst = ({ raisedMinIsr }: KraftBehaviour): boolean => raisedMinIsr === "beforePartitions"

/**
 * A broker deletes a replica only if the previous state of the partition has it (TopicDelta.localChanges). A snapshot has no
 * previous state, and afterwards the broker is no replica any more. No release has the fix (`stray-after-snapshot`).
 */
export const overlooksRemoval = (
  behaviour: KraftBehaviour,
  broker: BrokerId,
  previous: PartitionRegistration | undefined,
): boolean => previous?.replicas.includes(broker) !== true && behaviour.removalInSnapshot === "overlooked"
