/**
 * The recorder's requests about topics. Each function only describes a request: `f` and `seen` are its name and its
 * fields in the history, and `read` picks what the history shows of the response.
 */

import { resourceTypes } from "../../../kafka/field-codes.ts"
import { only, type WirePartitionMetadata } from "../../../kafka/messages.ts"
import { call, uncertainErrors } from "./call.ts"

function toHistoryPartition({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes }: WirePartitionMetadata) {
  return { partition: partitionIndex, leader: leaderId, epoch: leaderEpoch, replicas: replicaNodes, isr: isrNodes }
}

export interface TopicLeaders {
  readonly topics: readonly {
    readonly name: string
    readonly partitions: readonly ReturnType<typeof toHistoryPartition>[]
  }[]
}

/** What a server believes of some topics. */
export function metadata(topics: readonly string[], allowAutoTopicCreation = false) {
  return call({
    f: "metadata",
    seen: { topics },
    api: "Metadata",
    // librdkafka's mock cluster garbles the newest version, which adds nothing that a history needs.
    maxVersion: 12,
    request: { topics: topics.map((name) => ({ name })), allowAutoTopicCreation },
    read: (response) => ({
      errorCode: 0,
      brokers: response.brokers.map(({ nodeId }) => nodeId),
      topics: response.topics
        .filter(({ errorCode, name }) => errorCode === 0 && topics.includes(name ?? ""))
        .map(({ name, topicId, partitions }) => ({
          name,
          id: topicId,
          partitions: partitions.map(toHistoryPartition),
        })),
    }),
  })
}

/** How a topic is to be replicated. Without it, the server chooses. */
export interface TopicReplication {
  readonly replicationFactor: number
  readonly configs: Readonly<Record<string, string>>
}

export function createTopic(topic: string, partitions: number, replication?: TopicReplication) {
  const { replicationFactor = -1, configs = {} } = replication ?? {}
  const settings = Object.entries(configs).map(([name, value]) => ({ name, value }))
  return call({
    f: "create-topic",
    seen: { topic, partitions, replicationFactor },
    api: "CreateTopics",
    request: {
      topics: [{ name: topic, numPartitions: partitions, replicationFactor, configs: settings }],
      timeoutMs: 2500,
    },
    read: ({ topics }) => ({ errorCode: only(topics).errorCode }),
    uncertain: uncertainErrors,
  })
}

export function topicSettings(topic: string) {
  return call({
    f: "topic-settings",
    seen: { topic },
    api: "DescribeConfigs",
    request: { resources: [{ resourceType: resourceTypes.topic, resourceName: topic, configurationKeys: null }] },
    read: ({ results }) => {
      const { errorCode, configs } = only(results)
      return { errorCode, settings: new Map(configs.map(({ name, value }) => [name, value])) }
    },
  })
}
