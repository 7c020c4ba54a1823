import type { BrokerId, PartitionName, TopicName } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import { metricName } from "../../src/model/broker/topics-config.ts"
import { diffMetadata, partitionsOf } from "../../src/model/kraft/metadata-delta.ts"
import type { MetadataImage } from "../../src/model/kraft/state.ts"
import { cached } from "../../src/support/collections.ts"
import type { ClusterServer } from "./server.ts"

export interface ServedTopic {
  readonly name: TopicName
  readonly id: number
  readonly uuid: string
  readonly partitions: readonly PartitionName[]
}

/** Finds topics without a scan. It follows the metadata of one process from version to version. */
class TopicIndex {
  readonly byName = new Map<TopicName, ServedTopic>()
  readonly byUuid = new Map<string, ServedTopic>()
  /** Two topics collide if their names differ only in dots and underscores. */
  readonly byMetricName = new Map<string, ServedTopic>()
  partitionCount = 0
  #metadata: MetadataImage = { brokers: {}, topics: {}, partitions: {} }

  follow(metadata: MetadataImage, clusterUuid: string): this {
    if (metadata === this.#metadata) return this
    const names = new Set(diffMetadata(this.#metadata, metadata).partitions.map(topicOf))
    this.#metadata = metadata
    for (const name of names) {
      const known = this.byName.get(name)
      const id = metadata.topics[name]?.topicId
      this.partitionCount -= known?.partitions.length ?? 0
      if (known && known.id !== id) this.#remove(known)
      if (id === undefined) continue
      // The model numbers its topics. A topic's UUID is that of the cluster, with this number as its last eight digits.
      const uuid = clusterUuid.slice(0, -8) + id.toString(16).padStart(8, "0")
      this.#add({ name, id, uuid, partitions: partitionsOf(metadata, name) })
    }
    return this
  }

  #add(topic: ServedTopic): void {
    this.byName.set(topic.name, topic)
    this.byUuid.set(topic.uuid, topic)
    this.byMetricName.set(metricName(topic.name), topic)
    this.partitionCount += topic.partitions.length
  }

  #remove(topic: ServedTopic): void {
    this.byName.delete(topic.name)
    this.byUuid.delete(topic.uuid)
    if (this.byMetricName.get(metricName(topic.name)) === topic) this.byMetricName.delete(metricName(topic.name))
  }
}

const indexes = new WeakMap<ClusterServer, TopicIndex[]>()

/** The topics that a broker knows, or without one, those that the controller knows. */
export function topicsAt(server: ClusterServer, broker?: BrokerId): Readonly<Omit<TopicIndex, "follow">> {
  const { driver, uuid } = server
  const all = cached(indexes, server, () => [])
  // Broker ids begin at 1, so index 0 is free for the controller.
  const at = broker ?? 0
  all[at] ??= new TopicIndex()
  return all[at].follow(broker === undefined ? driver.metadata : driver.metadataAt(broker), uuid)
}
