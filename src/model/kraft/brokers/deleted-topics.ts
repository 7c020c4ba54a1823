import {
  type BrokerId,
  type PartitionMetadata,
  type PartitionName,
  type TopicName,
  topicOf,
} from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import { versionAt } from "../metadata-log.ts"
import type { KraftCluster, Metadata } from "../state.ts"

/** How a broker gets newer metadata: as records, or as a snapshot of what they come to. */
export type MetadataSource = "records" | "snapshot"

export type PartitionsKnown = Readonly<Record<PartitionName, PartitionMetadata>>

export const partitionsIn = ({ topics, partitions }: Metadata): PartitionsKnown =>
  Object.fromEntries(
    Object.entries(partitions).map(([partition, { leader, leaderEpoch }]) => [
      partition,
      { topicId: topics[topicOf(partition)]?.topicId ?? 0, leader, leaderEpoch },
    ]),
  )

/** Partitions that a broker goes on listing although their topics are gone. By the current rules, there are none. */
export function deletedButListed(
  behaviour: KraftBehaviour,
  state: KraftCluster,
  broker: BrokerId,
  offset: number,
  source: MetadataSource,
): PartitionsKnown {
  const position = state.followers[broker]?.position ?? null
  if (position === null || !canListDeleted(behaviour)) return {}
  const [start, end] = [versionAt(state.metadataLog, position), versionAt(state.metadataLog, offset)]
  const unread = state.metadataLog.versions.filter((one) => one.offset > position && one.offset <= offset)
  const seen = [
    state.metadata[broker]?.partitions ?? {},
    ...(behaviour.createdAndDeleted === "created" && source === "records"
      ? unread.map((one) => partitionsIn(one.metadata))
      : []),
  ]
  const isMerged = behaviour.snapshotLoad === "merges" && source === "snapshot"
  const isKept = ([partition, { topicId }]: [PartitionName, PartitionMetadata]): boolean => {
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
): Metadata {
  const { metadata } = versionAt(metadataLog, offset)
  const position = followers[broker]?.position ?? null
  if (position === null || clearedTopics === "existing" || eligibleLeaderReplicas === "off") return metadata
  const { topics, partitions } = versionAt(metadataLog, position).metadata
  const unread = metadataLog.versions.filter((one) => one.offset > position && one.offset <= offset)
  const isRevived = (topic: TopicName): boolean =>
    unread.some((version, index) => {
      const [was, is] = [unread[index - 1]?.metadata.topics[topic], version.metadata.topics[topic]]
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
  } as Metadata
}
