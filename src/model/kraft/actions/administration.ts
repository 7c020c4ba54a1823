import type { Action } from "../../../engine/model.ts"
import { topicConfig } from "../../broker/config.ts"
import { assignmentFunction, type PartitionName, type TopicName, topicOf } from "../../broker/index.ts"
import { partitionsAtMost } from "../../broker/topics-config.ts"
import { withChange } from "../controller/elections.ts"
import { withMinInsyncReplicas, withoutTopic, withPartitions } from "../controller/topics.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { reassignmentActions } from "./reassignment.ts"
import { request } from "./request.ts"
import { activeBrokers, createTopic } from "./topic-creation.ts"

/** What administrators request. Any broker forwards it to the controller. */
export function administrationActions(kraft: Kraft): Action<KraftCluster>[] {
  return [...topicActions(kraft), electPreferredLeader(kraft), ...reassignmentActions(kraft)]
}

function topicActions(kraft: Kraft): Action<KraftCluster>[] {
  const { kafka, rules } = kraft
  const { topics } = kafka
  const assign = assignmentFunction(kafka)

  return [
    createTopic(kraft),
    request<{ readonly topic: TopicName }>(
      "DeleteTopic",
      "topicsDeleted",
      ["kraft.topic-deletion"],
      topics.map((topic) => ({ topic })),
      (metadata, { topic }) => (metadata.topics[topic] === undefined ? undefined : withoutTopic(metadata, topic)),
    ),
    request<{ readonly topic: TopicName }>(
      "ExpandTopic",
      "topicsExpanded",
      ["kraft.topic-creation", "kafka.replica-assignment"],
      topics.map((topic) => ({ topic })),
      (metadata, { topic }) => {
        const config = topicConfig(kafka, topic)
        const first = Object.keys(metadata.partitions).filter((partition) => topicOf(partition) === topic).length
        const many = partitionsAtMost(config) - first
        const active = activeBrokers(kraft, metadata)
        if (metadata.topics[topic] === undefined || many < 1 || active.length < config.replicationFactor)
          return undefined
        const assignment = assign(active, many, config.replicationFactor, {
          startIndex: 0,
          shift: 0,
          firstPartition: first,
        })
        return withPartitions(rules, metadata, topic, first, assignment)
      },
    ),
    request<{ readonly topic: TopicName; readonly minInsyncReplicas: number }>(
      "AlterMinInsyncReplicas",
      "configsAltered",
      ["kraft.min-isr-change", "kafka.min-insync-replicas"],
      topics.flatMap((topic) =>
        Array.from({ length: topicConfig(kafka, topic).replicationFactor }, (_, index) => ({
          topic,
          minInsyncReplicas: index + 1,
        })),
      ),
      (metadata, { topic, minInsyncReplicas }) =>
        metadata.topics[topic] === undefined || metadata.topics[topic].minInsyncReplicas === minInsyncReplicas
          ? undefined
          : withMinInsyncReplicas(rules, metadata, topic, minInsyncReplicas),
    ),
  ]
}

/** An administrator gives a partition back to its first replica. */
const electPreferredLeader = ({ kafka, rules }: Kraft): Action<KraftCluster> =>
  request<{ readonly partition: PartitionName }>(
    "ElectPreferredLeader",
    "preferredElections",
    ["kraft.election", "kraft.last-known-leader", "kraft.isr-shrink-epoch"],
    kafka.partitions.map((partition) => ({ partition })),
    (metadata, { partition }) => {
      const { leader, replicas = [] } = metadata.partitions[partition] ?? {}
      if (leader === undefined || leader === replicas[0]) return undefined
      const after = withChange(rules, metadata, partition, { election: "preferred" })
      return after.partitions[partition]?.leader === replicas[0] ? after : undefined
    },
  )

/** An administrator makes any active replica the leader of a partition that has none. */
export const electUncleanLeader = ({ kafka, rules }: Kraft): Action<KraftCluster> =>
  request<{ readonly partition: PartitionName }>(
    "ElectUncleanLeader",
    "uncleanElections",
    ["kraft.election"],
    kafka.partitions.map((partition) => ({ partition })),
    (metadata, { partition }) => {
      const isWithoutLeader = (given: typeof metadata) => given.partitions[partition]?.leader === null
      if (!isWithoutLeader(metadata)) return undefined
      const after = withChange(rules, metadata, partition, { election: "unclean" })
      return isWithoutLeader(after) ? undefined : after
    },
  )
