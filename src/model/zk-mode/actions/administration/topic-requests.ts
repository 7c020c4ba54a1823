import type { Draft } from "immer"
import { isReplicaList } from "../../../broker/decisions/reassignment.ts"
import { partitionName, topicOf } from "../../../broker/names.ts"
import type { AdminRequest, Answered, TopicSettings } from "../../../broker/requests.ts"
import type { BrokerId, TopicName } from "../../../broker/state.ts"
import { liveBrokers } from "../../controller/context.ts"
import type { Controller } from "../../controller/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { isNameTaken, storeNewTopic } from "./topic-creation.ts"
import { expansionRefusal, placePartitions, storeExpansion, withPartitions } from "./topic-expansion.ts"
import { changeSettings } from "./topic-settings.ts"
import { markForDeletion } from "./topics.ts"

/** A request about a topic, at the broker that is the controller. */
export interface Serving {
  readonly kafka: ZkKafka
  readonly draft: Draft<ClusterState>
  readonly broker: BrokerId
  readonly controller: Controller
  readonly topic: TopicName
}

export type Answer = Omit<Answered<ClusterState>, "state">

/** ZkAdminManager.createTopics. It accepts replicas on brokers that are not alive. */
export function serveCreation(serving: Serving, request: Extract<AdminRequest, { is: "create" }>): Answer {
  const { draft, broker, controller, topic } = serving
  const { assignment, minInsyncReplicas, uncleanElection } = request
  if (isListed(draft, serving) || isNameTaken(controller, topic)) return { answer: "TOPIC_ALREADY_EXISTS" }
  const sizes = new Set(assignment.map((replicas) => replicas.length))
  if (sizes.size !== 1 || !assignment.every(isReplicaList)) return { answer: "INVALID_REPLICA_ASSIGNMENT" }
  if (minInsyncReplicas < 1) return { answer: "INVALID_CONFIG" }
  const copy = assignment.map((replicas) => [...replicas])
  storeNewTopic(draft, broker, topic, copy, { minInsyncReplicas, uncleanElection })
  return onceAllAreLed(serving, assignment.length)
}

/** ZkAdminManager.createPartitions. */
export function serveExpansion(serving: Serving, replicas: readonly BrokerId[] | undefined): Answer {
  const { kafka, draft, broker, controller, topic } = serving
  if (controller.deletions[topic] !== undefined) return { answer: "INVALID_TOPIC_EXCEPTION" }
  const known = controller.topics[topic]
  if (!known) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  const { version: _, ...stored } = known
  const live = liveBrokers(controller)
  const refusal = expansionRefusal(stored, live, replicas)
  if (refusal !== null) return { answer: refusal }
  const expanded = withPartitions(stored, replicas ? [replicas] : placePartitions(kafka, stored, live, 1))
  storeExpansion(draft, broker, topic, expanded)
  return onceAllAreLed(serving, expanded.assignment.length)
}

/** ZkAdminManager.alterTopicConfigs. */
export function serveSettings(
  serving: Serving,
  { minInsyncReplicas, uncleanElection }: Partial<TopicSettings>,
): Answer {
  const { kafka, draft, broker, controller, topic } = serving
  if (!isListed(draft, serving) || !controller.topics[topic]) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  if (minInsyncReplicas !== undefined && minInsyncReplicas < 1) return { answer: "INVALID_CONFIG" }
  changeSettings(kafka, draft, broker, topic, {
    ...(minInsyncReplicas === undefined ? {} : { minInsyncReplicas }),
    ...(uncleanElection === undefined ? {} : { uncleanElection }),
  })
  return { answer: "NONE" }
}

/** ZkAdminManager.deleteTopics. The response waits until the topic has left the broker's metadata (DelayedDeleteTopics). */
export function serveDeletion(serving: Serving): Answer {
  const { draft, broker, controller, topic } = serving
  if (!isListed(draft, serving) || !controller.topics[topic]) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  if (controller.deletions[topic] === undefined) markForDeletion(draft, broker, topic)
  const at = { broker, topic }
  return { answer: "NONE", timesOut: (state) => isListed(state, at) }
}

/** Whether the metadata of the serving broker has the topic. */
const isListed = (
  { metadata }: Pick<ClusterState, "metadata">,
  { broker, topic }: Pick<Serving, "broker" | "topic">,
): boolean => Object.keys(metadata[broker]?.partitions ?? {}).some((partition) => topicOf(partition) === topic)

/** The response waits until all partitions of the topic have a leader, the old ones too (DelayedCreatePartitions). */
function onceAllAreLed({ broker, topic }: Serving, count: number): Answer {
  const partitions = Array.from({ length: count }, (_, index) => partitionName(topic, index))
  const timesOut = ({ metadata }: ClusterState): boolean =>
    partitions.some((partition) => (metadata[broker]?.partitions[partition]?.leader ?? null) === null)
  return { answer: "NONE", timesOut }
}
