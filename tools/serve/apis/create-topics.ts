import { randomUUID } from "node:crypto"
import { groupBy } from "../../../src/support/collections.ts"
import {
  type ApiRequest,
  type ApiResponse,
  type BrokerRequestContext,
  defineApi,
  errorFields,
  forwardToController,
} from "../api.ts"
import { type ServedSettings, sources } from "../settings.ts"
import { topicsAt } from "../topic-index.ts"
import { type ApiError, addTopic, validateTopic } from "../topics.ts"

type RequestedTopic = ApiRequest<"CreateTopics">["topics"][number]
type Result = NonNullable<ApiResponse<"CreateTopics">["topics"]>[number]

export const serveCreateTopics = defineApi("CreateTopics", [0, 7], ({ topics, validateOnly }, context) => ({
  topics: [...groupBy(topics, ({ name }) => name)].map(([name, [asked, twice]]) => ({
    name,
    configs: [],
    ...(twice
      ? errorFields(["INVALID_REQUEST", "the request names the topic twice"])
      : create(context, asked, validateOnly)),
  })),
}))

function create(context: BrokerRequestContext, asked: RequestedTopic, validateOnly: boolean): Result {
  const { server } = context
  const placed = asked.assignments.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
  const assignment = placed.length > 0 ? placed.map(({ brokerIds }) => brokerIds) : undefined
  const given = (count: number): number | undefined => (count === -1 ? undefined : count)
  const wanted = {
    name: asked.name,
    assignment,
    partitions: assignment?.length ?? given(asked.numPartitions) ?? server.number("num.partitions"),
    replicationFactor:
      assignment?.[0]?.length ?? given(asked.replicationFactor) ?? server.number("default.replication.factor"),
    // Of a setting that is named twice, the last value counts, but none may be null. So the nulls are repeated at the
    // end, where they win and fail the validation.
    settings: new Map(
      [...asked.configs, ...asked.configs.filter(({ value }) => value === null)].map(({ name, value }) => [
        name,
        value,
      ]),
    ),
  }
  const result = forwardToController(context, () => {
    const misplaced = assignment && validateAssignments({ ...asked, assignments: placed })
    return misplaced ? (validateTopic(server, wanted) ?? misplaced) : addTopic(server, wanted, validateOnly)
  })
  if (result.errorCode !== 0) return result
  return {
    // With `validateOnly`, the topic does not exist, and so has no id of its own.
    topicId: topicsAt(server).byName.get(asked.name)?.uuid ?? randomUUID(),
    numPartitions: wanted.partitions,
    replicationFactor: wanted.replicationFactor,
    configs: describeConfigs(server.plan.settings, wanted.settings),
  }
}

function validateAssignments({ assignments, numPartitions, replicationFactor }: RequestedTopic): ApiError | null {
  if (numPartitions !== -1 || replicationFactor !== -1)
    return ["INVALID_REQUEST", "with a replica assignment, the partition count and replication factor must be -1"]
  const isConsecutive = assignments.every(({ partitionIndex }, index) => partitionIndex === index)
  return isConsecutive ? null : ["INVALID_REPLICA_ASSIGNMENT", "expected the partitions 0, 1, 2 and so on"]
}

/** Unlike DescribeConfigs, the controller repeats each value as it was given (KafkaConfigSchema). */
function describeConfigs(
  settings: ServedSettings,
  own: ReadonlyMap<string, string | null>,
): NonNullable<Result["configs"]> {
  return [...settings.catalogue("topic").values()].flatMap(({ name, synonym, fallback, isInternal }) => {
    if (own.has(name)) return { name, value: own.get(name) ?? null, configSource: sources.topic }
    const { value = fallback, source = sources.fallback } = (synonym && settings.inherited(synonym)) || {}
    return isInternal ? [] : { name, value, configSource: source }
  })
}
