import { withoutTopic } from "../../model/kraft/controller/topics.ts"
import { groupBy } from "../../support/collections.ts"
import { uuid } from "../../wire/kafka/fields.ts"
import { type AnswerOf, type Arrived, errorFields, forwarded, serves, type TopicReference } from "../api.ts"
import { type Topic, topicsAt } from "../topic-index.ts"
import type { Refused } from "../topics.ts"

type Reference = Required<TopicReference>
type Result = NonNullable<AnswerOf<"DeleteTopics">["responses"]>[number]

const namedTwice: Refused = ["INVALID_REQUEST", "the request names the topic twice"]

export const serveDeleteTopics = serves("DeleteTopics", [0, 6], ({ topics, topicNames }, at) => {
  const asked = [...topics, ...topicNames.map((name) => ({ name, topicId: uuid.fallback }))]
  const disabled = at.version < 3 ? "INVALID_REQUEST" : "TOPIC_DELETION_DISABLED"
  const overall = forwarded(at, () => (at.server.plan.settings.flag("delete.topic.enable") ? null : disabled))
  if (overall.errorCode !== 0) return { responses: asked.map((one) => ({ ...one, ...overall })) }
  const isClear = ({ name, topicId }: Reference): boolean => (name === null) !== (topicId === uuid.fallback)
  const refusals: Result[] = asked
    .filter((one) => !isClear(one))
    .map((one) => ({ ...one, ...errorFields(["INVALID_REQUEST", "expected either a name or an id"]) }))
  const { byName, byUuid } = topicsAt(at.server)
  const found = new Map<Topic, Refused | null>()
  for (const [reference, twice] of groupBy(asked.filter(isClear), (one) => `${one.topicId} ${one.name}`).values()) {
    const { name, topicId } = reference
    const topic = name === null ? byUuid.get(topicId) : byName.get(name)
    const unknown = name === null ? "UNKNOWN_TOPIC_ID" : "UNKNOWN_TOPIC_OR_PARTITION"
    if (twice || topic === undefined) refusals.push({ ...reference, ...errorFields(twice ? namedTwice : [unknown]) })
    else found.set(topic, found.has(topic) ? namedTwice : null)
  }
  const results = [...found].map(([topic, refused]) => ({
    name: topic.name,
    topicId: topic.uuid,
    ...errorFields(refused ?? remove(at, topic)),
  }))
  return { responses: [...refusals, ...results] }
})

function remove({ server: { driver, plan, store } }: Arrived, { name }: Topic): Refused | null {
  const error = driver.administer(withoutTopic(driver.metadata, name))
  if (error === null) plan.settings.replace("topic", name)
  store.noteGarbage()
  return error && [error]
}
