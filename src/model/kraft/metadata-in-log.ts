/**
 * Converts KRaft's metadata to `StoredMetadata`, the form in which the properties read the metadata of both modes. A
 * version of the metadata never changes, so each conversion is cached.
 */
import { type CommittedPartition, indexOf, type StoredMetadata, targetReplicas, topicOf } from "../broker/index.ts"
import { committedVersion } from "./metadata-log.ts"
import type { KraftCluster, MetadataImage } from "./state.ts"

const known = new WeakMap<MetadataImage, StoredMetadata>()

/** The committed metadata, as the properties of every cluster read it. */
export const metadataInLog = (state: KraftCluster): StoredMetadata => toStoredMetadata(committedVersion(state).metadata)

/** Converts any version of the metadata, committed or not. */
export function toStoredMetadata(metadata: MetadataImage): StoredMetadata {
  const found = known.get(metadata) ?? convertMetadata(metadata)
  known.set(metadata, found)
  return found
}

/** With KRaft, brokers get no controller epoch, and no topic is ever marked for deletion. So those two fields are constant. */
function convertMetadata({ brokers, topics, partitions }: MetadataImage): StoredMetadata {
  const unfenced = Object.entries(brokers).filter(([, { isFenced }]) => !isFenced)
  return {
    controllerEpoch: 0,
    brokers: Object.fromEntries(unfenced.map(([id, { epoch }]) => [id, epoch])),
    topics: Object.fromEntries(
      Object.entries(topics).map(([topic, registration]) => [
        topic,
        { ...registration, isBeingDeleted: false, assignment: assignmentOf(partitions, topic) },
      ]),
    ),
    partitions: Object.entries(partitions).map(([partition, registration]): CommittedPartition => {
      const { replicas, leader, leaderEpoch, isr, elr, partitionEpoch, adding, lastLeader } = registration
      const target = targetReplicas(registration)
      const topicId = topics[topicOf(partition)]?.topicId ?? 0
      return {
        partition,
        topicId,
        leader,
        leaderEpoch,
        partitionEpoch,
        isr,
        elr,
        ...(lastLeader !== null && { lastLeader }),
        replicas,
        target,
        ...(adding.length > 0 && { adding }),
        isBeingDeleted: false,
      }
    }),
  }
}

const assignmentOf = (partitions: MetadataImage["partitions"], topic: string): readonly (readonly number[])[] =>
  Object.entries(partitions)
    .filter(([partition]) => topicOf(partition) === topic)
    .sort(([a], [b]) => indexOf(a) - indexOf(b))
    .map(([, { replicas }]) => replicas)
