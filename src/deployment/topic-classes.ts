// Groups topics by their replication settings, because topics with equal settings share one failure table.

import { groupBy } from "../support/collections.ts"
import type { ReplicationSettings } from "./cluster.ts"
import type { ClusterTopic } from "./layout.ts"

/** The topics that have the same settings. */
export interface TopicClass {
  readonly settings: ReplicationSettings
  readonly topics: readonly ClusterTopic[]
}

/** Sorts topics by their settings. The kind with the most topics comes first. */
export const classifyTopics = (topics: readonly ClusterTopic[]): readonly TopicClass[] =>
  [...groupBy(topics, (one) => `${one.replicationFactor} ${one.minInsyncReplicas} ${one.uncleanElection}`).values()]
    .map((ofKind) => {
      const [{ replicationFactor, minInsyncReplicas, uncleanElection }] = ofKind
      return { settings: { replicationFactor, minInsyncReplicas, uncleanElection }, topics: ofKind }
    })
    .sort((a, b) => b.topics.length - a.topics.length || b.settings.replicationFactor - a.settings.replicationFactor)

/** The names of some topics, each once. Topics that will be created have none. */
export const namesOf = (topics: readonly ClusterTopic[]): readonly string[] => [
  ...new Set(topics.flatMap(({ name }) => name ?? [])),
]

export const defaultTopics = "topics with the defaults"

/** Like `namesOf`, for a sentence. The topics that will be created have no name, and appear as `defaultTopics`. */
export const labelsOf = (topics: readonly ClusterTopic[]): readonly string[] => [
  ...new Set(topics.map(({ name }) => name ?? defaultTopics)),
]
