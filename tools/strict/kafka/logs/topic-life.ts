// Creates and deletes the run's topic, for the start of a run and for all commands that need a new one.

import type { ExchangeSteps, RuleExpectation, StrictResponse } from "../../core/exchange.ts"
import { FieldMatcher } from "../../core/pattern.ts"
import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { ReadyTopic } from "../operations/topics.ts"
import { hasOpenTransaction, newPartition, type StrictKafkaState } from "../state.ts"

export const lifeRules = defineRules({
  "topics-can-be-created": guarantee(
    "A new topic can be created. Soon every broker knows it, and each of its partitions has an available leader",
    "Kafka's ReplicationControlManager.createTopic",
  ),
  "topics-have-their-partitions": guarantee(
    "A topic has as many partitions as CreateTopics or CreatePartitions asked for",
    "Kafka's ReplicationControlManager.createTopic and createPartitions",
  ),
  "topics-can-be-deleted": guarantee(
    "A topic can be deleted, and soon no broker knows it",
    "Kafka's ReplicationControlManager.deleteTopic",
  ),
  "new-topics-get-new-ids": convention(
    "A topic that is created again has a new id",
    "Kafka's ReplicationControlManager.createTopic",
  ),
})

const rules = lifeRules

/** The model uses no more partitions than this, however many a server makes. */
const maxPartitions = 64

export const somePartitions = (example: number): FieldMatcher<number> =>
  new FieldMatcher(`1 to ${maxPartitions}`, example, (count) => count >= 1 && count <= maxPartitions)

/** Follows the number of partitions in a response. */
export function grow(state: StrictKafkaState, { partitions = 0 }: StrictResponse<ReadyTopic>): void {
  const old = state.partitions ?? []
  const length = Math.min(partitions, maxPartitions)
  state.partitions = Array.from({ length }, (_, index) => old[index] ?? newPartition(index))
}

export function* createTopic(state: StrictKafkaState, wanted: number): ExchangeSteps {
  const { oldTopicId, offer } = state
  // A server's policy may demand a certain number of partitions.
  const partitions = offer.partitions ?? wanted
  const served = { partitions: somePartitions(partitions) }
  // Old servers give a topic no id.
  const withId = { ...served, topicId: new FieldMatcher("of any kind", "first", () => true) }
  const expect: RuleExpectation<ReadyTopic>[] = [[rules["topics-can-be-created"], served, withId]]
  if (offer.versions.CreateTopics !== undefined) expect.push([rules["topics-have-their-partitions"], { partitions }])
  if (oldTopicId !== undefined) {
    const topicId = new FieldMatcher(`other than ${oldTopicId}`, `${oldTopicId}+`, (id) => id !== oldTopicId)
    expect.push([rules["new-topics-get-new-ids"], { topicId }])
  }
  const says = `create the topic with ${partitions} ${partitions === 1 ? "partition" : "partitions"}`
  const response = yield* ask("createTopic", { partitions }, { says, expect, writes: true })
  grow(state, response)
  state.topicId = response.topicId
}

/**
 * Deletes the topic, and returns whether it is gone. It sends nothing while a transaction is open, because what a deletion does to
 * that depends on timing.
 */
export function* deleteTopic(state: StrictKafkaState): ExchangeSteps<boolean> {
  if (state.partitions === undefined) return true
  if (hasOpenTransaction(state)) return false
  yield* ask(
    "deleteTopic",
    {},
    { says: "delete the topic", expect: [[rules["topics-can-be-deleted"], {}]], writes: true },
  )
  state.partitions = undefined
  state.oldTopicId = state.topicId
  return true
}
