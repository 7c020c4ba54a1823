import { randomUUID } from "node:crypto"
import { groupBy } from "../../support/collections.ts"
import { type AnswerOf, type Arrived, errorFields, forwarded, type RequestOf, serves } from "../api.ts"
import { type Settings, sources } from "../settings.ts"
import { topicsAt } from "../topic-index.ts"
import { addTopic, mistakeInTopic, type Refused } from "../topics.ts"

type Asked = RequestOf<"CreateTopics">["topics"][number]
type Result = NonNullable<AnswerOf<"CreateTopics">["topics"]>[number]

export const serveCreateTopics = serves("CreateTopics", [0, 7], ({ topics, validateOnly }, at) => ({
  topics: [...groupBy(topics, ({ name }) => name)].map(([name, [asked, twice]]) => ({
    name,
    configs: [],
    ...(twice
      ? errorFields(["INVALID_REQUEST", "the request names the topic twice"])
      : create(at, asked, validateOnly)),
  })),
}))

function create(at: Arrived, asked: Asked, validateOnly: boolean): Result {
  const { server } = at
  const placed = asked.assignments.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
  const assignment = placed.length > 0 ? placed.map(({ brokerIds }) => brokerIds) : undefined
  const given = (count: number): number | undefined => (count === -1 ? undefined : count)
  const wanted = {
    name: asked.name,
    assignment,
    partitions: assignment?.length ?? given(asked.numPartitions) ?? server.number("num.partitions"),
    replicationFactor:
      assignment?.[0]?.length ?? given(asked.replicationFactor) ?? server.number("default.replication.factor"),
    // Of a setting that is named twice, the last value counts, but none may be null.
    settings: new Map(
      [...asked.configs, ...asked.configs.filter(({ value }) => value === null)].map(({ name, value }) => [
        name,
        value,
      ]),
    ),
  }
  const result = forwarded(at, () => {
    const misplaced = assignment && mistakeInAssignments({ ...asked, assignments: placed })
    return misplaced ? (mistakeInTopic(server, wanted) ?? misplaced) : addTopic(server, wanted, validateOnly)
  })
  if (result.errorCode !== 0) return result
  return {
    topicId: topicsAt(server).byName.get(asked.name)?.uuid ?? randomUUID(),
    numPartitions: wanted.partitions,
    replicationFactor: wanted.replicationFactor,
    configs: configsOf(server.plan.settings, wanted.settings),
  }
}

function mistakeInAssignments({ assignments, numPartitions, replicationFactor }: Asked): Refused | null {
  if (numPartitions !== -1 || replicationFactor !== -1)
    return ["INVALID_REQUEST", "with a replica assignment, the partition count and replication factor must be -1"]
  const isConsecutive = assignments.every(({ partitionIndex }, index) => partitionIndex === index)
  return isConsecutive ? null : ["INVALID_REPLICA_ASSIGNMENT", "expected the partitions 0, 1, 2 and so on"]
}

/** Unlike DescribeConfigs, the controller repeats each value as it was given (KafkaConfigSchema). */
function configsOf(settings: Settings, own: ReadonlyMap<string, string | null>): NonNullable<Result["configs"]> {
  return [...settings.catalogue("topic").values()].flatMap(({ name, synonym, fallback, isInternal }) => {
    if (own.has(name)) return { name, value: own.get(name) ?? null, configSource: sources.topic }
    const { value = fallback, source = sources.fallback } = (synonym && settings.inherited(synonym)) || {}
    return isInternal ? [] : { name, value, configSource: source }
  })
}
