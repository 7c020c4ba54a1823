import { groupBy } from "../../src/support/collections.ts"
import { resourceTypes } from "../wire/kafka/field-codes.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../wire/kafka/messages.ts"

/** Sends one request to one broker. Resolves to undefined if no response came. */
export type SendRequest = <A extends Api>(api: A, request: KafkaRequests[A]) => Promise<KafkaResponses[A] | undefined>

/** The error codes of a request, in the order of the response. Undefined if no response came. */
export type TopicResults = readonly { readonly name: string | null; readonly errorCode: number }[] | undefined

/** Topic settings by name. Null restores the default, and undefined leaves a setting out of the request. */
export type TopicSettings = Readonly<Record<string, string | number | boolean | null | undefined>>

export interface NewTopic {
  readonly name: string
  /** The replicas of each partition. The first replica becomes the leader. */
  readonly assignment: readonly (readonly number[])[]
  readonly settings: TopicSettings
}

interface TopicPartition {
  readonly topic: string
  readonly index: number
}

const electionTypes = { preferred: 0, unclean: 1 }
const configOperations = { set: 0, delete: 1 }

/**
 * Admin requests to one real broker, for `chaos --real`, `replay --real` and the reproductions of findings.
 *
 * Each method sends exactly one request, and returns Kafka's error codes instead of throwing them. The caller owns the
 * connections, the timeouts and the retries, because its needs differ: `chaos` retries until a request succeeds, while
 * `replay` compares the first response with the model.
 */
export class AdminClient {
  readonly #send: SendRequest
  readonly #timeout: { readonly timeoutMs?: number }

  /** `timeoutMs` goes into the requests, and limits how long the broker waits for the result. */
  constructor(send: SendRequest, timeoutMs?: number) {
    this.#send = send
    this.#timeout = timeoutMs === undefined ? {} : { timeoutMs }
  }

  async createTopics(newTopics: readonly NewTopic[]): Promise<KafkaResponses["CreateTopics"]["topics"] | undefined> {
    const topics = newTopics.map(({ name, assignment, settings }) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: assignment.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
      configs: toConfigs(settings),
    }))
    return (await this.#send("CreateTopics", { topics, ...this.#timeout }))?.topics
  }

  async deleteTopics(topicNames: readonly string[]): Promise<TopicResults> {
    return (await this.#send("DeleteTopics", { topicNames, ...this.#timeout }))?.responses
  }

  async createPartitions(topics: NonNullable<KafkaRequests["CreatePartitions"]["topics"]>): Promise<TopicResults> {
    return (await this.#send("CreatePartitions", { topics, ...this.#timeout }))?.results
  }

  async alterTopicConfigs(topics: readonly Omit<NewTopic, "assignment">[]): Promise<TopicResults> {
    const resources = topics.map(({ name, settings }) => ({
      resourceType: resourceTypes.topic,
      resourceName: name,
      configs: toConfigs(settings).map((config) => ({
        ...config,
        configOperation: config.value === null ? configOperations.delete : configOperations.set,
      })),
    }))
    const response = await this.#send("IncrementalAlterConfigs", { resources })
    return response?.responses.map(({ resourceName, errorCode }) => ({ name: resourceName, errorCode }))
  }

  /** Without `configurationKeys`, it describes all settings. */
  async describeTopicConfigs(
    topics: readonly string[],
    configurationKeys?: readonly string[],
  ): Promise<KafkaResponses["DescribeConfigs"]["results"] | undefined> {
    const common = { resourceType: resourceTypes.topic, ...(configurationKeys && { configurationKeys }) }
    const resources = topics.map((resourceName) => ({ ...common, resourceName }))
    return (await this.#send("DescribeConfigs", { resources }))?.results
  }

  /** Null in place of the replicas cancels a reassignment. Returns one result for each partition. */
  async reassign(
    partitions: readonly (TopicPartition & { readonly replicas: readonly number[] | null })[],
  ): Promise<TopicResults> {
    const topics = [...groupBy(partitions, ({ topic }) => topic)].map(([name, some]) => ({
      name,
      partitions: some.map(({ index, replicas }) => ({ partitionIndex: index, replicas })),
    }))
    const response = await this.#send("AlterPartitionReassignments", { topics, ...this.#timeout })
    if (response?.errorCode) return partitions.map(({ topic }) => ({ name: topic, errorCode: response.errorCode }))
    return response?.responses.flatMap(({ name, partitions }) =>
      partitions.map(({ errorCode }) => ({ name, errorCode })),
    )
  }

  electLeaders(
    type: keyof typeof electionTypes,
    partitions: readonly TopicPartition[],
  ): Promise<KafkaResponses["ElectLeaders"] | undefined> {
    const topicPartitions = [...groupBy(partitions, ({ topic }) => topic)].map(([topic, some]) => ({
      topic,
      partitions: some.map(({ index }) => index),
    }))
    return this.#send("ElectLeaders", { electionType: electionTypes[type], topicPartitions, ...this.#timeout })
  }
}

const toConfigs = (settings: TopicSettings): readonly { readonly name: string; readonly value: string | null }[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value: value === null ? null : `${value}` }],
  )
