import type { Answers, Sparse } from "../../wire/kafka/messages.ts"
import { code, findTopic, serves } from "../api.ts"
import { mistakeInName, topicsAt } from "../topics.ts"
import { describedTopic } from "./metadata.ts"

export const serveDescribeTopicPartitions = serves("DescribeTopicPartitions", [0, 0], (request, at) => {
  const { topicName, partitionIndex } = request.cursor ?? { topicName: "", partitionIndex: 0 }
  const names =
    request.topics.length > 0
      ? new Set(request.topics.map(({ name }) => name))
      : topicsAt(at.server, at.broker).byName.keys()
  const topics: Sparse<Answers["DescribeTopicPartitions"]["topics"][number]>[] = []
  let room = Math.max(1, request.responsePartitionLimit)
  for (const name of [...names].filter((one) => one >= topicName).sort()) {
    const topic = findTopic(at, { name })
    if (typeof topic === "string") {
      topics.push({ name, errorCode: code(mistakeInName(name)?.[0] ?? topic) })
      continue
    }
    const [described, first] = [describedTopic(at, topic), name === topicName ? partitionIndex : 0]
    const partitions = described.partitions.slice(first, first + room).map((one) => ({ ...one, errorCode: 0 }))
    if (room > 0) topics.push({ ...described, partitions })
    if (first + room < topic.partitions.length)
      return { topics, nextCursor: { topicName: name, partitionIndex: first + room } }
    room -= partitions.length
  }
  return { topics }
})
