import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import type { ClusterPartition } from "../interface.ts"
import type { DirectClient } from "./client.ts"

/** In DescribeConfigs, the source `DYNAMIC_TOPIC_CONFIG`, which marks a topic's own value. */
const topicConfigSource = 1

export type RealPartition = Omit<ClusterPartition, "logStartOffset"> & { readonly topicId: string }
type TopicConfigs = KafkaResponses["DescribeConfigs"]["results"][number]["configs"]

/** The brokers, topics and leaders of a real cluster as last read, and the admin requests that change them. */
export class RealMetadata {
  /** The brokers that a fault has taken down, until they serve again. */
  readonly down = new Set<number>()
  partitions: readonly RealPartition[] = []
  unfenced: readonly number[] = []
  readonly #client: DirectClient
  readonly #configs = new Map<string, TopicConfigs>()

  constructor(client: DirectClient) {
    this.#client = client
  }

  get up(): readonly number[] {
    return this.#client.servers.running.filter((broker) => !this.down.has(broker))
  }

  /** Whether exactly the brokers that are up are in service, and in sync. */
  get isSettled(): boolean {
    const { up, unfenced, partitions } = this
    const isInSync = ({ replicas, isr, leader }: RealPartition): boolean =>
      replicas.every((broker) => !up.includes(broker) || (isr.includes(broker) && leader !== null))
    return unfenced.toSorted().join() === up.join() && partitions.every(isInSync)
  }

  find(topic: string, index = 0): RealPartition | undefined {
    return this.partitions.find((one) => one.topic === topic && one.index === index)
  }

  /** Returns whether the broker has responded. */
  async refresh(broker = this.up[0]): Promise<boolean> {
    const metadata = await this.#client.ask(broker, "Metadata", { topics: null })
    if (metadata === undefined) return false
    for (const { name, topicId } of metadata.topics) {
      const configs = this.#configs.get(topicId) ?? (await this.#describe(name, broker))
      if (configs === undefined) return false
      this.#configs.set(topicId, configs)
    }
    this.unfenced = metadata.brokers.map(({ nodeId }) => nodeId)
    this.partitions = metadata.topics.flatMap(({ name: topic, topicId, partitions }) => {
      const setting = (wanted: string) => this.#configs.get(topicId)?.find(({ name }) => name === wanted)?.value ?? ""
      return partitions.map(({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes }) => {
        const known = this.find(topic, partitionIndex)
        // Another broker may have told of a later election.
        if (known?.topicId === topicId && known.leaderEpoch > leaderEpoch) return known
        return {
          topic,
          topicId,
          index: partitionIndex,
          leader: leaderId < 0 ? null : leaderId,
          leaderEpoch,
          replicas: replicaNodes,
          isr: isrNodes,
          minInsyncReplicas: Number(setting("min.insync.replicas")),
          isCompacted: setting("cleanup.policy").includes("compact"),
        }
      })
    })
    return true
  }

  /** The next refresh reads the settings of the topics again. */
  forgetSettings(): void {
    this.#configs.clear()
  }

  /** The value that a topic has of its own, or null. */
  async readSetting(topic: string, setting: string): Promise<string | null> {
    const configs = await this.#client.until(`the settings of ${topic}`, () => this.#describe(topic))
    return (
      configs.find(({ name, configSource }) => name === setting && configSource === topicConfigSource)?.value ?? null
    )
  }

  /** Null restores a default. */
  async configure(topic: string, settings: Readonly<Record<string, string | null>>): Promise<void> {
    await this.#client.until(`new settings of ${topic}`, async () => {
      const results = await this.#client.adminAt(this.up[0]).alterTopicConfigs([{ name: topic, settings }])
      return results?.[0]?.errorCode === 0
    })
  }

  /** Resolves when each broker knows that these partitions have other leaders. */
  async moveLeaders(before: readonly Pick<RealPartition, "topic" | "index" | "leader">[]): Promise<void> {
    const isUnmoved = (topic: string, index: number, leader: number | null): boolean =>
      before.some((one) => one.topic === topic && one.index === index && one.leader === leader)
    await this.#client.until("new leaders", async () => {
      const unmoved = this.partitions.filter(({ topic, index, leader }) => isUnmoved(topic, index, leader))
      if (unmoved.length > 0) await this.#electNext(unmoved)
      const views = await Promise.all(this.up.map((broker) => this.#client.ask(broker, "Metadata", { topics: null })))
      await this.refresh()
      return views.every((view) =>
        view?.topics.every(
          ({ name, partitions }) => !partitions.some((one) => isUnmoved(name, one.partitionIndex, one.leaderId)),
        ),
      )
    })
  }

  /** Kafka elects only the first replica on request, so the replicas are reordered before. */
  async #electNext(partitions: readonly RealPartition[]): Promise<void> {
    const reorder = ({ topic, index, leader, isr, replicas }: RealPartition) => {
      const others = this.up.filter((one) => one !== leader && isr.includes(one))
      const next = others.find((one) => one > Number(leader)) ?? others[0]
      return { topic, index, replicas: next ? [next, ...replicas.filter((one) => one !== next)] : replicas }
    }
    await this.#client.adminAt(this.up[0]).reassign(partitions.map(reorder))
    await this.#client.adminAt(this.up[0]).electLeaders("preferred", partitions)
  }

  async #describe(topic: string, broker = this.up[0]): Promise<TopicConfigs | undefined> {
    const result = (await this.#client.adminAt(broker).describeTopicConfigs([topic]))?.[0]
    return result?.errorCode === 0 ? result.configs : undefined
  }
}
