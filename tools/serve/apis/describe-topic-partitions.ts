import type { KafkaResponses, Sparse } from "../../wire/kafka/messages.ts"
import { defineApi, findTopic, toErrorCode } from "../api.ts"
import { topicsAt } from "../topic-index.ts"
import { allOperations, describeTopic, missingTopic } from "./metadata.ts"

export const serveDescribeTopicPartitions = defineApi("DescribeTopicPartitions", [0, 0], (request, context) => {
  const { topicName, partitionIndex } = request.cursor ?? { topicName: "", partitionIndex: 0 }
  const asked = new Set(request.topics.map(({ name }) => name))
  // Without a cursor, Kafka mistakes an empty name for the cursor's topic, and fails.
  if (request.cursor ? partitionIndex < 0 || (asked.size > 0 && !asked.has(topicName)) : asked.has("")) {
    const errorCode = toErrorCode(request.cursor ? "INVALID_REQUEST" : "UNKNOWN_SERVER_ERROR")
    return { topics: request.topics.map(({ name }) => ({ name, errorCode })) }
  }
  const names = asked.size > 0 ? asked : topicsAt(context.server, context.broker).byName.keys()
  const topics: Sparse<KafkaResponses["DescribeTopicPartitions"]["topics"][number]>[] = []
  let room = Math.max(
    1,
    Math.min(request.responsePartitionLimit, context.server.number("max.request.partition.size.limit")),
  )
  for (const name of [...names].filter((one) => one >= topicName).sort()) {
    if (room === 0) return { topics, nextCursor: { topicName: name, partitionIndex: 0 } }
    const topic = findTopic(context, { name })
    const first = name === topicName ? partitionIndex : 0
    const described =
      typeof topic === "string" ? { ...missingTopic(name), partitions: [] } : describeTopic(context, topic)
    // Unlike Metadata, this API reports no error for a partition without a leader.
    const partitions = described.partitions.slice(first, first + room).map((one) => ({ ...one, errorCode: 0 }))
    topics.push({ ...described, partitions, topicAuthorizedOperations: allOperations.topic })
    if (first + room < described.partitions.length)
      return { topics, nextCursor: { topicName: name, partitionIndex: first + room } }
    room -= partitions.length
  }
  return { topics }
})
