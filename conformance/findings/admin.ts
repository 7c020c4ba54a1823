import { AdminClient } from "../../tools/real-servers/admin-client.ts"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"

/** Long enough that a busy machine does not fail a call. */
const timeoutMs = 120_000
const callOptions = { timeout: timeoutMs, connectTimeout: timeoutMs }

/** For calls that a paused or busy broker keeps from completing, while the run must go on. */
const shortTimeoutMs = { create: 1000, elect: 2000 }

interface TopicOptions {
  readonly partitions?: number
  readonly settings?: ServerProperties
}

/**
 * The admin calls of a finding's script. They go to one broker, which must be running, and throw if Kafka refuses.
 * Calls about a partition mean partition 0.
 */
export class KafkaAdmin {
  readonly #client: AdminClient
  readonly #withTimeout: (shortMs: number) => AdminClient

  constructor(cluster: RealKafkaCluster, broker: number) {
    this.#client = new AdminClient((api, request) => cluster.ask(broker, api, request, callOptions), timeoutMs)
    this.#withTimeout = (shortMs) => new AdminClient((api, request) => cluster.ask(broker, api, request), shortMs)
  }

  /** Returns the topic id. The first replica leads. */
  async createTopic(topic: string, replicas: readonly number[], options: TopicOptions = {}): Promise<string> {
    const results = await this.#client.createTopics([newTopic(topic, replicas, options)])
    return requireSuccess(`create ${topic}`, results).topicId
  }

  /** Like `createTopic`, but it waits only briefly and ignores the result. */
  async requestTopic(topic: string, replicas: readonly number[], options: TopicOptions = {}): Promise<void> {
    await this.#withTimeout(shortTimeoutMs.create).createTopics([newTopic(topic, replicas, options)])
  }

  async deleteTopic(topic: string): Promise<void> {
    requireSuccess(`delete ${topic}`, await this.#client.deleteTopics([topic]))
  }

  async reassign(topic: string, replicas: readonly number[]): Promise<void> {
    requireSuccess(`reassign ${topic}`, await this.#client.reassign([{ topic, index: 0, replicas }]))
  }

  async setMinIsr(topic: string, replicas: number): Promise<void> {
    const settings = { "min.insync.replicas": replicas }
    requireSuccess(`configure ${topic}`, await this.#client.alterTopicConfigs([{ name: topic, settings }]))
  }

  /** Waits only briefly and ignores the result, so the caller checks who leads afterwards. */
  async requestElection(topic: string, type: "preferred" | "unclean" = "preferred"): Promise<void> {
    await this.#withTimeout(shortTimeoutMs.elect).electLeaders(type, [{ topic, index: 0 }])
  }
}

const newTopic = (name: string, replicas: readonly number[], { partitions = 1, settings = {} }: TopicOptions) => ({
  name,
  assignment: Array.from({ length: partitions }, () => replicas),
  settings,
})

function requireSuccess<Result extends { readonly errorCode: number }>(
  action: string,
  results: readonly Result[] | undefined,
): Result {
  const result = results?.[0]
  if (result?.errorCode === 0) return result
  throw new Error(`Kafka did not ${action}: ${result ? errorName(result.errorCode) : "no response"}`)
}
