import { only } from "../../../../wire/kafka/messages.ts"
import type { Answer } from "../../../model/exchange.ts"
import { NotOffered } from "../../../server.ts"
import type { TopicOperations } from "../../model/operations/topics.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { refusal } from "../refusal.ts"
import { describe, topicName, withoutCreating } from "./metadata.ts"
import { awaitServed } from "./new-topic.ts"

/** With ZooKeeper, only the controller changes topics. */
async function controller(link: Link): Promise<number> {
  const { ids, first } = link.brokers
  if (ids.length === 1) return first
  const { controllerId } = await link.call(first, "Metadata", { topics: [] }, { isAside: true })
  return ids.includes(controllerId) ? controllerId : first
}

async function create(link: Link, request: TopicOperations["tryTopic"]["request"]): Promise<Answer<object>> {
  const { ids, timeout } = link.brokers
  const { other, partitions, replicationFactor = Math.min(3, ids.length), validateOnly = false } = request
  const topics = [{ name: topicName(link, other), numPartitions: partitions, replicationFactor }]
  const sending = { minVersion: validateOnly ? 1 : 0 }
  const answer = await link.call(
    await controller(link),
    "CreateTopics",
    { topics, validateOnly, timeoutMs: timeout },
    sending,
  )
  return refusal(only(answer.topics).errorCode) ?? {}
}

/** The error of a broker that still knows the deleted topic. */
async function awaitGone(link: Link): Promise<Answer<object>> {
  for (const broker of link.brokers.ids) {
    const { error } = await link.until(
      () => describe(link, broker, link.topic, { ...withoutCreating, isAside: true }),
      (topic) => topic.error !== undefined,
    )
    if (error === undefined) return { error: `ok, but Metadata of broker ${broker} still has the topic` }
  }
  return {}
}

export const topicCalls = (link: Link): Calls<"createTopic" | "tryTopic" | "deleteTopic" | "addPartitions"> => ({
  async createTopic({ partitions }) {
    link.hasZstd = false
    topicName(link)
    if (link.brokers.offer.versions.CreateTopics === undefined) return awaitServed(link, 1, true)
    // With ZooKeeper, a deleted topic keeps its name for a moment after the brokers have forgotten it.
    const { error } = await link.until(
      () => create(link, { partitions }),
      (answer) => answer.error !== "TOPIC_ALREADY_EXISTS" || link.seen === undefined,
    )
    return error === undefined ? awaitServed(link, 1) : { error }
  },

  tryTopic: (request) => create(link, request),

  async deleteTopic({ other }) {
    // Throws before the topic is gone, if no version can show that.
    link.version("Metadata", withoutCreating)
    const name = topicName(link, other)
    const request = { topics: [{ name }], topicNames: [name], timeoutMs: link.brokers.timeout }
    const { responses } = await link.call(await controller(link), "DeleteTopics", request)
    const refused = refusal(only(responses).errorCode)
    if (refused?.error === "TOPIC_DELETION_DISABLED") throw new NotOffered("DeleteTopics")
    return refused ?? (other === undefined ? awaitGone(link) : {})
  },

  async addPartitions({ total }) {
    const request = { topics: [{ name: link.topic, count: total }], timeoutMs: link.brokers.timeout }
    const { results } = await link.call(await controller(link), "CreatePartitions", request)
    return refusal(only(results).errorCode) ?? awaitServed(link, total)
  },
})
