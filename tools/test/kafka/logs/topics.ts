// Translates the model's requests that create, expand and delete topics into Kafka's protocol.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { TopicOperations } from "../../../strict/kafka/operations/topics.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import { only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import type { TopicTemplate } from "../constraints/constraints.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import { describe, topicName, withoutCreating } from "./metadata.ts"
import { awaitServed } from "./new-topic.ts"

/** With ZooKeeper, only the controller changes topics. */
async function findController(link: KafkaRunLink): Promise<number> {
  const { ids, first } = link.brokers
  if (ids.length === 1) return first
  const { controllerId } = await link.call(first, "Metadata", { topics: [] }, { isAuxiliary: true })
  return ids.includes(controllerId) ? controllerId : first
}

type NewTopic = TopicOperations["tryTopic"]["request"] & Partial<Pick<TopicTemplate, "configs">>

export async function sendCreate(
  link: KafkaRunLink,
  request: NewTopic,
): Promise<KafkaResponses["CreateTopics"]["topics"][number]> {
  const {
    constraints: { form },
    timeout,
  } = link.brokers
  const { other, partitions, replicationFactor = form.replicationFactor, validateOnly = false } = request
  const configs = Object.entries(request.configs ?? form.configs).map(([name, value]) => ({ name, value }))
  const topics = [{ name: topicName(link, other), numPartitions: partitions, replicationFactor, configs }]
  const sendOptions = { minVersion: validateOnly ? 1 : 0 }
  const response = await link.call(
    await findController(link),
    "CreateTopics",
    { topics, validateOnly, timeoutMs: timeout },
    sendOptions,
  )
  return only(response.topics)
}

const create = async (link: KafkaRunLink, request: NewTopic): Promise<StrictResponse<object>> =>
  toRejection((await sendCreate(link, request)).errorCode) ?? {}

/** The error of a broker that still knows the deleted topic. */
async function awaitGone(link: KafkaRunLink): Promise<StrictResponse<object>> {
  for (const broker of link.brokers.ids) {
    const { error } = await link.until(
      () => describe(link, broker, link.topic, { ...withoutCreating, isAuxiliary: true }),
      (topic) => topic.error !== undefined,
    )
    if (error === undefined) return { error: `ok, but Metadata of broker ${broker} still has the topic` }
  }
  return {}
}

export const createTopicCalls = (
  link: KafkaRunLink,
): KafkaCalls<"createTopic" | "tryTopic" | "deleteTopic" | "addPartitions"> => ({
  async createTopic({ partitions }) {
    link.require("deletion")
    link.hasZstd = false
    // This registers the topic for removal.
    topicName(link)
    if (link.brokers.offer.versions.CreateTopics === undefined) return awaitServed(link, 1, true)
    // With ZooKeeper, a deleted topic keeps its name for a moment after the brokers have forgotten it.
    const { error } = await link.until(
      () => create(link, { partitions }),
      (response) => response.error !== "TOPIC_ALREADY_EXISTS" || link.seen === undefined,
    )
    return error === undefined ? awaitServed(link, 1) : { error }
  },

  tryTopic: (request) => create(link, request),

  async deleteTopic({ other }) {
    // This throws before the deletion if the server has no version of Metadata that can look for the topic without
    // creating it again.
    link.version("Metadata", withoutCreating)
    const name = topicName(link, other)
    const request = { topics: [{ name }], topicNames: [name], timeoutMs: link.brokers.timeout }
    const { responses } = await link.call(await findController(link), "DeleteTopics", request)
    const refused = toRejection(only(responses).errorCode)
    return refused ?? (other === undefined ? awaitGone(link) : {})
  },

  async addPartitions({ total }) {
    const request = { topics: [{ name: link.topic, count: total }], timeoutMs: link.brokers.timeout }
    const { results } = await link.call(await findController(link), "CreatePartitions", request)
    return toRejection(only(results).errorCode) ?? awaitServed(link, total)
  },
})
