import { writeBatch } from "../../../tools/wire/kafka/records.ts"
import {
  type EditableRequest,
  editRequest,
  editResponse,
  type FilterHooks,
  type ServerMutant,
} from "../server-mutant.ts"
import { swapError } from "./log-hooks.ts"

type NewTopic = EditableRequest<"CreateTopics">["topics"][number]

const withNewTopics = (change: (topic: NewTopic) => Partial<NewTopic>) => (): FilterHooks => ({
  CreateTopics: editRequest(({ topics }) => topics.map((topic) => Object.assign(topic, change(topic)))),
})

/** Keeps the first id of each topic, and shows it in place of later ones. */
function withFirstIds(): FilterHooks {
  const ids = new Map<string, string>()
  return {
    Metadata: editResponse(({ topics }, { version }) => {
      for (const topic of topics.filter(({ errorCode }) => errorCode === 0 && version >= 10)) {
        topic.topicId = ids.get(topic.name) ?? topic.topicId
        ids.set(topic.name, topic.topicId)
      }
    }),
  }
}

/** Puts a record into each topic whose name was used before. */
function withOldRecords(): FilterHooks {
  const used = new Set<string>()
  const returned = new Set<string>()
  return {
    CreateTopics: editResponse(({ topics }) => {
      for (const { name, errorCode } of topics) {
        if (errorCode !== 0) continue
        if (used.has(name)) returned.add(name)
        else used.add(name)
      }
    }),
    Fetch: editRequest(async ({ topics }, { ask }) => {
      const partitionData = [{ index: 0, records: writeBatch(["old"]) }]
      for (const { topic: name } of topics)
        if (returned.delete(name))
          await ask("Produce", { acks: -1, timeoutMs: 5000, topicData: [{ name, partitionData }] })
    }),
  }
}

export const topicMutants: readonly ServerMutant[] = [
  {
    rule: "topics-can-be-created",
    wrong: "wants three replicas of each topic",
    hooks: withNewTopics(() => ({ replicationFactor: 3 })),
  },
  {
    rule: "topics-have-their-partitions",
    wrong: "gives each topic one partition",
    hooks: withNewTopics(() => ({ numPartitions: 1 })),
  },
  {
    rule: "topics-can-be-deleted",
    wrong: "deletes a topic only at the second request",
    hooks: () => {
      const asked = new Set<string>()
      return {
        DeleteTopics: ({ request, forward }) => {
          const name = request.topics[0]?.name ?? request.topicNames[0] ?? ""
          if (asked.has(name)) return forward()
          asked.add(name)
          return { responses: [{ name, errorCode: -1 }] }
        },
      }
    },
  },
  { rule: "new-topics-get-new-ids", wrong: "derives the id of a topic from its name", hooks: withFirstIds },
  { rule: "new-topics-are-empty", wrong: "keeps a record of a deleted topic", hooks: withOldRecords },
  {
    rule: "old-topic-ids-are-refused",
    wrong: "answers a fetch with any topic id",
    hooks: () => ({ Fetch: swapError("UNKNOWN_TOPIC_ID", "NONE") }),
  },
  {
    rule: "partitions-can-be-added",
    wrong: "offers CreatePartitions, and always fails",
    hooks: () => ({
      CreatePartitions: ({ request }) => ({ results: request.topics.map(({ name }) => ({ name, errorCode: -1 })) }),
    }),
  },
  {
    rule: "existing-topics-are-not-created",
    wrong: "acknowledges CreateTopics for a topic that exists",
    hooks: () => ({ CreateTopics: swapError("TOPIC_ALREADY_EXISTS", "NONE") }),
  },
  {
    rule: "missing-topics-are-not-deleted",
    wrong: "acknowledges DeleteTopics for any name",
    hooks: () => ({ DeleteTopics: swapError("UNKNOWN_TOPIC_OR_PARTITION", "NONE") }),
  },
  {
    rule: "invalid-partition-counts-are-refused",
    wrong: "takes 0 partitions for the default",
    hooks: withNewTopics(({ numPartitions }) => ({ numPartitions: numPartitions || 1 })),
  },
  {
    rule: "invalid-replication-factors-are-refused",
    wrong: "ignores the replication factor",
    hooks: withNewTopics(() => ({ replicationFactor: 1 })),
  },
  {
    rule: "partitions-are-not-removed",
    wrong: "acknowledges any number of partitions",
    hooks: () => ({ CreatePartitions: swapError("INVALID_PARTITIONS", "NONE") }),
  },
  {
    rule: "validation-creates-no-topic",
    wrong: "ignores validateOnly",
    hooks: () => ({ CreateTopics: editRequest((request) => Object.assign(request, { validateOnly: false })) }),
  },
]
