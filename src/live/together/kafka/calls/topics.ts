import { only, type PartitionMetadata } from "../../../../wire/kafka/messages.ts"
import { call, uncertain } from "./call.ts"

function seenOf({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes }: PartitionMetadata) {
  return { partition: partitionIndex, leader: leaderId, epoch: leaderEpoch, replicas: replicaNodes, isr: isrNodes }
}

export interface Leaders {
  readonly topics: readonly { readonly name: string; readonly partitions: readonly ReturnType<typeof seenOf>[] }[]
}

/** What a server believes of some topics. */
export function metadata(topics: readonly string[]) {
  return call({
    f: "metadata",
    seen: { topics },
    api: "Metadata",
    request: { topics: topics.map((name) => ({ name })) },
    read: (answer) => ({
      errorCode: 0,
      brokers: answer.brokers.map(({ nodeId }) => nodeId),
      topics: answer.topics
        .filter(({ errorCode }) => errorCode === 0)
        .map(({ name, topicId, partitions }) => ({ name, id: topicId, partitions: partitions.map(seenOf) })),
    }),
  })
}

export function createTopic(topic: string, partitions: number) {
  return call({
    f: "create-topic",
    seen: { topic, partitions, replicationFactor: 3, minInsyncReplicas: 2 },
    api: "CreateTopics",
    request: { topics: [{ name: topic, numPartitions: partitions, replicationFactor: 3 }], timeoutMs: 2500 },
    read: ({ topics }) => ({ errorCode: only(topics).errorCode, id: only(topics).topicId }),
    uncertain,
  })
}

export function deleteTopic(topic: string) {
  return call({
    f: "delete-topic",
    seen: { topic },
    api: "DeleteTopics",
    request: { topicNames: [topic], timeoutMs: 2500 },
    read: ({ responses }) => ({ errorCode: only(responses).errorCode }),
    uncertain,
  })
}
