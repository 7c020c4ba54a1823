import { withoutTopic } from "../../../src/model/kraft/controller/topics.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { uuid } from "../../wire/kafka/fields.ts"
import {
  type ApiResponse,
  type BrokerRequestContext,
  defineApi,
  errorFields,
  forwardToController,
  type TopicReference,
} from "../api.ts"
import { type ServedTopic, topicsAt } from "../topic-index.ts"
import type { ApiError } from "../topics.ts"

type Reference = Required<TopicReference>
type Result = NonNullable<ApiResponse<"DeleteTopics">["responses"]>[number]

const namedTwice: ApiError = ["INVALID_REQUEST", "the request names the topic twice"]

export const serveDeleteTopics = defineApi("DeleteTopics", [0, 6], ({ topics, topicNames }, context) => {
  const asked = [...topics, ...topicNames.map((name) => ({ name, topicId: uuid.fallback }))]
  const disabled = context.version < 3 ? "INVALID_REQUEST" : "TOPIC_DELETION_DISABLED"
  const overall = forwardToController(context, () =>
    context.server.plan.settings.flag("delete.topic.enable") ? null : disabled,
  )
  if (overall.errorCode !== 0) return { responses: asked.map((one) => ({ ...one, ...overall })) }
  const isClear = ({ name, topicId }: Reference): boolean => (name === null) !== (topicId === uuid.fallback)
  const refusals: Result[] = asked
    .filter((one) => !isClear(one))
    .map((one) => ({ ...one, ...errorFields(["INVALID_REQUEST", "expected either a name or an id"]) }))
  const { byName, byUuid } = topicsAt(context.server)
  // A topic can also be named twice in different ways: once by its name, and once by its id.
  const found = new Map<ServedTopic, ApiError | null>()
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
    ...errorFields(refused ?? remove(context, topic)),
  }))
  return { responses: [...refusals, ...results] }
})

function remove({ server: { driver, plan, store } }: BrokerRequestContext, { name }: ServedTopic): ApiError | null {
  const error = driver.administer(withoutTopic(driver.metadata, name))
  // Without overrides, `replace` removes the topic's settings.
  if (error === null) plan.settings.replace("topic", name)
  store.noteGarbage()
  return error && [error]
}
