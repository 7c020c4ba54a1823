import { indexOf, type Stored, type StoredMetadata, targetReplicas, topicOf } from "../broker/index.ts"
import { committedVersion } from "./metadata-log.ts"
import type { KraftCluster, Metadata } from "./state.ts"

const known = new WeakMap<Metadata, StoredMetadata>()

/** The committed metadata, as the properties of every cluster read it. */
export const metadataInLog = (state: KraftCluster): StoredMetadata => storedMetadataOf(committedVersion(state).metadata)

/** Any version of the metadata in the same form. */
export function storedMetadataOf(metadata: Metadata): StoredMetadata {
  const found = known.get(metadata) ?? storedIn(metadata)
  known.set(metadata, found)
  return found
}

function storedIn({ brokers, topics, partitions }: Metadata): StoredMetadata {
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
    partitions: Object.entries(partitions).map(([partition, registration]): Stored => {
      const { replicas, leader, leaderEpoch, isr, elr, partitionEpoch, adding } = registration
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
        replicas,
        target,
        ...(adding.length > 0 && { adding }),
        isBeingDeleted: false,
      }
    }),
  }
}

const assignmentOf = (partitions: Metadata["partitions"], topic: string): readonly (readonly number[])[] =>
  Object.entries(partitions)
    .filter(([partition]) => topicOf(partition) === topic)
    .sort(([a], [b]) => indexOf(a) - indexOf(b))
    .map(([, { replicas }]) => replicas)
