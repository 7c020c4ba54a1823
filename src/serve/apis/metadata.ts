import type { PartitionName } from "../../model/broker/ids.ts"
import type { PartitionRegistration } from "../../model/kraft/controller/partition.ts"
import { type Arrived, code, findTopic, forwarded, liveBrokers, serves, type TopicReference } from "../api.ts"
import { isTrue } from "../settings.ts"
import { addTopic, isInternal, mistakeInName, type Topic, topicsAt } from "../topics.ts"

export const serveMetadata = serves("Metadata", [0, 13], ({ topics, allowAutoTopicCreation }, at) => {
  const { server, broker, version } = at
  const wantsAll = topics === null || (version === 0 && topics.length === 0)
  const mayCreate = (allowAutoTopicCreation || version < 4) && isTrue(server.plan.settings["auto.create.topics.enable"])
  const asked = wantsAll
    ? topicsAt(server, broker).byName
    : new Map(topics.map((one) => [`${one.name} ${one.topicId}`, one]))
  return {
    brokers: liveBrokers(at),
    clusterId: server.clusterId,
    // With KRaft, a broker names any live broker.
    controllerId: liveBrokers(at)[0]?.nodeId ?? -1,
    topics: [...asked.values()].map((reference: TopicReference) => {
      const topic = findTopic(at, reference)
      if (typeof topic !== "string") return describedTopic(at, topic)
      const name = reference.name ?? ""
      const invalid = topic !== "UNKNOWN_TOPIC_ID" && mistakeInName(name)?.[0]
      // As in Kafka, only the next request finds the new topic.
      if (mayCreate && topic !== "UNKNOWN_TOPIC_ID") forwarded(at, () => addTopic(server, { name }))
      return { ...reference, name, errorCode: code(invalid || topic) }
    }),
  }
})

/** A topic as this broker knows it. */
export function describedTopic({ server, broker }: Arrived, { name, uuid, partitions }: Topic) {
  const known = server.driver.metadataAt(broker)
  const describe = (partition: PartitionName, partitionIndex: number) => {
    const { leader, leaderEpoch, replicas, isr, elr, lastLeader } = known.partitions[partition] as PartitionRegistration
    return {
      errorCode: code(leader === null ? "LEADER_NOT_AVAILABLE" : null),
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
  return { name, topicId: uuid, isInternal: isInternal(name), partitions: partitions.map(describe) }
}
