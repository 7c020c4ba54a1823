import type { PartitionName } from "../../../src/model/broker/ids.ts"
import type { PartitionRegistration } from "../../../src/model/kraft/controller/partition.ts"
import { uuid } from "../../wire/kafka/fields.ts"
import {
  type ApiRequest,
  type ApiResponse,
  type BrokerRequestContext,
  defineApi,
  findTopic,
  forwardToController,
  liveBrokers,
  toErrorCode,
} from "../api.ts"
import { autoCreate } from "../automatic-topics.ts"
import { type ServedTopic, topicsAt } from "../topic-index.ts"
import { isInternal, validateTopicName } from "../topics.ts"

/** Without an authorizer, a client may do all that an ACL could allow. Each bit is an `AclOperation`. */
export const allOperations = { topic: 0b0_1101_1111_1000, cluster: 0b1_1111_1010_0000 }

type Entry = NonNullable<ApiResponse<"Metadata">["topics"]>[number]

export const serveMetadata = defineApi("Metadata", [0, 13], (request, context) => {
  const asked = request.topics ?? []
  const hasIds = asked.some(({ topicId }) => topicId !== uuid.fallback)
  if (hasIds ? context.version < 12 : asked.some(({ name }) => name === null)) {
    const errorCode = toErrorCode(context.version < 12 ? "INVALID_REQUEST" : "UNKNOWN_SERVER_ERROR")
    return { errorCode, topics: asked.map(({ name, topicId }) => ({ name: name ?? "", topicId, errorCode })) }
  }
  const brokers = liveBrokers(context)
  const topics = hasIds ? topicsById(request, context) : topicsByName(request, context)
  return {
    brokers,
    clusterId: context.server.clusterId,
    // With KRaft, a broker names any live broker.
    controllerId: brokers[0]?.nodeId ?? -1,
    topics: request.includeTopicAuthorizedOperations
      ? topics.map((one) => (one.name === undefined ? one : { ...one, topicAuthorizedOperations: allOperations.topic }))
      : topics,
    ...(request.includeClusterAuthorizedOperations && { clusterAuthorizedOperations: allOperations.cluster }),
  }
})

/** If a request has an id, Kafka ignores its names. */
function topicsById({ topics }: ApiRequest<"Metadata">, context: BrokerRequestContext): readonly Entry[] {
  const ids = new Set(topics?.map(({ topicId }) => topicId))
  ids.delete(uuid.fallback)
  return [...ids].map((topicId) => {
    const topic = findTopic(context, { name: null, topicId })
    return typeof topic === "string" ? { topicId, errorCode: toErrorCode(topic) } : describeTopic(context, topic)
  })
}

function topicsByName(
  { topics, allowAutoTopicCreation }: ApiRequest<"Metadata">,
  context: BrokerRequestContext,
): readonly Entry[] {
  const { server, broker, version } = context
  if (topics === null || (version === 0 && topics.length === 0))
    return [...topicsAt(server, broker).byName.values()].map((topic) => describeTopic(context, topic))
  return [...new Set(topics.map(({ name }) => name ?? ""))].map((name) => {
    const topic = findTopic(context, { name })
    if (typeof topic !== "string") return describeTopic(context, topic)
    // As in Kafka, only the next request finds the new topic.
    if ((allowAutoTopicCreation || version < 4) && server.plan.settings.flag("auto.create.topics.enable"))
      forwardToController(context, () => autoCreate(server, name))
    return missingTopic(name)
  })
}

/** The entry for a name that this broker does not know. */
export const missingTopic = (name: string): Pick<Entry, "name" | "errorCode" | "isInternal"> => ({
  name,
  errorCode: toErrorCode(validateTopicName(name)?.[0] ?? "UNKNOWN_TOPIC_OR_PARTITION"),
  isInternal: isInternal(name),
})

/** A topic as this broker knows it. */
export function describeTopic(
  { server, broker }: BrokerRequestContext,
  { name, uuid: topicId, partitions }: ServedTopic,
) {
  const known = server.driver.metadataAt(broker)
  const describe = (partition: PartitionName, partitionIndex: number) => {
    const { leader, leaderEpoch, replicas, isr, elr, lastLeader } = known.partitions[partition] as PartitionRegistration
    return {
      errorCode: toErrorCode(leader === null ? "LEADER_NOT_AVAILABLE" : null),
      partitionIndex,
      leaderId: leader ?? -1,
      leaderEpoch,
      replicaNodes: replicas,
      isrNodes: isr,
      eligibleLeaderReplicas: elr,
      lastKnownElr: lastLeader === null ? [] : [lastLeader],
      offlineReplicas: replicas.filter((id) => known.brokers[id]?.isFenced !== false),
    }
  }
  return { name, topicId, isInternal: isInternal(name), partitions: partitions.map(describe) }
}
