import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { ReadyTopic } from "../../../strict/kafka/operations/topics.ts"
import { uuid } from "../../../wire/kafka/fields.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import { describe, type TopicDescription } from "./metadata.ts"

const auxiliary = { isAuxiliary: true } as const

/**
 * Waits until every broker knows the run's topic with `least` partitions or more, and each leader serves. With
 * `creates`, the Metadata requests may create the topic. If the wait fails, the error begins with "ok, but", because
 * the request before it has succeeded.
 */
export async function awaitServed(
  link: KafkaRunLink,
  least: number,
  creates = false,
): Promise<StrictResponse<ReadyTopic>> {
  const { ids } = link.brokers
  const hasLeaders = ({ leaders = [] }: TopicDescription): boolean =>
    leaders.length > 0 && leaders.every((id) => ids.includes(id))
  const isReady = (topic: TopicDescription): boolean => hasLeaders(topic) && (topic.partitions ?? 0) >= least
  let topic: TopicDescription = { error: "no broker" }
  for (const broker of ids) {
    topic = await link.until(() => describe(link, broker, link.topic, auxiliary, creates), isReady)
    if (!hasLeaders(topic))
      return { error: `ok, but Metadata of broker ${broker} then gives ${topic.error ?? "no leader"}` }
  }
  const { topicId, leaders = [], partitions = 0 } = topic
  link.seen = { topicId: topicId ?? uuid.fallback, leaders }
  for (const leader of link.brokers.offer.versions.ListOffsets === undefined ? [] : new Set(leaders)) {
    const refused = await link.until(
      () => probe(link, leader, leaders),
      (error) => error === undefined,
    )
    if (refused !== undefined) return { error: `ok, but ListOffsets at broker ${leader} then gives ${refused}` }
  }
  return { partitions, ...(topicId !== undefined && { topicId }) }
}

/** The error of a broker that does not serve all its partitions yet. */
async function probe(link: KafkaRunLink, broker: number, leaders: readonly number[]): Promise<string | undefined> {
  const partitions = leaders.flatMap((id, partitionIndex) => (id === broker ? [{ partitionIndex, timestamp: -1 }] : []))
  const { topics } = await link.call(broker, "ListOffsets", { topics: [{ name: link.topic, partitions }] }, auxiliary)
  const refused = topics.flatMap((topic) => topic.partitions).find(({ errorCode }) => errorCode !== 0)
  return toRejection(refused?.errorCode ?? 0)?.error
}
