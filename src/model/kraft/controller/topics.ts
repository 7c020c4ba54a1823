import { type BrokerId, partitionName, type TopicName, topicOf } from "../../broker/index.ts"
import type { Metadata } from "../state.ts"
import { isActive, type Rules } from "./elections.ts"
import type { PartitionRegistration } from "./partition.ts"

export interface NewTopic {
  readonly topic: TopicName
  readonly topicId: number
  readonly minInsyncReplicas: number
  /** The replicas of each partition. */
  readonly assignment: readonly (readonly BrokerId[])[]
}

/** A new partition: the first active replica leads, and all active ones are in the ISR (ReplicationControlManager.buildPartitionRegistration). */
function newPartition(rules: Rules, metadata: Metadata, replicas: readonly BrokerId[]): PartitionRegistration {
  const active = replicas.filter((broker) => isActive(metadata, broker))
  return {
    replicas,
    adding: [],
    removing: [],
    isr: admitsFencedReplicas(rules) ? replicas : active,
    elr: [],
    lastLeader: null,
    leader: active[0] ?? null,
    leaderEpoch: 0,
    partitionEpoch: 0,
    isRecovering: false,
  }
}

export function withTopic(
  rules: Rules,
  metadata: Metadata,
  { topic, topicId, minInsyncReplicas, assignment }: NewTopic,
): Metadata {
  const topics = { ...metadata.topics, [topic]: { topicId, minInsyncReplicas } }
  return withPartitions(rules, { ...metadata, topics }, topic, 0, assignment)
}

/** Adds partitions to a topic, with numbers from `first` on. */
export function withPartitions(
  rules: Rules,
  metadata: Metadata,
  topic: TopicName,
  first: number,
  assignment: readonly (readonly BrokerId[])[],
): Metadata {
  const added = assignment.map((replicas, index) => [
    partitionName(topic, first + index),
    newPartition(rules, metadata, replicas),
  ])
  return { ...metadata, partitions: { ...metadata.partitions, ...Object.fromEntries(added) } }
}

/** A topic is gone with one record, and its name is free at once (ReplicationControlManager.deleteTopic). */
export function withoutTopic({ brokers, topics, partitions }: Metadata, topic: TopicName): Metadata {
  const { [topic]: _, ...others } = topics
  const left = Object.entries(partitions).filter(([partition]) => topicOf(partition) !== topic)
  return { brokers, topics: others, partitions: Object.fromEntries(left) }
}

/**
 * Changes `min.insync.replicas`. Replicas that were eligible under the old value may lack records that were acknowledged under
 * the new one, so none stays eligible.
 */
export function withMinInsyncReplicas(
  rules: Rules,
  metadata: Metadata,
  topic: TopicName,
  minInsyncReplicas: number,
): Metadata {
  const known = metadata.topics[topic]
  if (known === undefined) return metadata
  const topics = { ...metadata.topics, [topic]: { ...known, minInsyncReplicas } }
  const partitions = Object.entries(metadata.partitions).map(([partition, registration]) => {
    const isKept = topicOf(partition) !== topic || registration.elr.length === 0 || keepsEligibleReplicas(rules)
    return [partition, isKept ? registration : { ...registration, elr: [] }]
  })
  return { ...metadata, topics, partitions: Object.fromEntries(partitions) }
}

/** Before 3.0 (KAFKA-13083), all replicas of a new partition were in its ISR, even those of fenced brokers. */
const admitsFencedReplicas = (rules: Rules): boolean => rules.newIsr === "assigned"

/** KAFKA-16540: replicas stayed eligible when `min.insync.replicas` changed. */
const keepsEligibleReplicas = (rules: Rules): boolean => rules.elrOnMinIsrChange === "kept"
