/**
 * How the controller's broker responds to admin requests about topics, with Kafka's error codes. Each function
 * validates a request and starts its write to ZooKeeper. `answer` is the error code. `timesOut` tells from a later
 * state whether the request is still waiting for its effect to show in the broker's metadata.
 */
import type { Draft } from "immer"
import { isReplicaList } from "../../../broker/decisions/reassignment.ts"
import { partitionName, topicOf } from "../../../broker/names.ts"
import type { AdminRequest, AdminTopicSettings, Answered } from "../../../broker/requests.ts"
import type { BrokerId, TopicName } from "../../../broker/state.ts"
import { liveBrokers } from "../../controller/context.ts"
import type { ZkController } from "../../controller/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { isNameTaken, storeNewTopic } from "./topic-creation.ts"
import { placePartitions, storeExpansion, validateExpansion, withPartitions } from "./topic-expansion.ts"
import { changeSettings } from "./topic-settings.ts"
import { markForDeletion } from "./topics.ts"

/** A request about a topic, at the broker that is the controller. */
export interface TopicRequestContext {
  readonly kafka: ZkKafka
  readonly draft: Draft<ClusterState>
  readonly broker: BrokerId
  readonly controller: ZkController
  readonly topic: TopicName
}

export type ZkAdminResponse = Omit<Answered<ClusterState>, "state">

/** ZkAdminManager.createTopics. It accepts replicas on brokers that are not alive. */
export function serveCreation(
  context: TopicRequestContext,
  request: Extract<AdminRequest, { is: "create" }>,
): ZkAdminResponse {
  const { draft, broker, controller, topic } = context
  const { assignment, minInsyncReplicas, uncleanElection } = request
  if (isListed(draft, context) || isNameTaken(controller, topic)) return { answer: "TOPIC_ALREADY_EXISTS" }
  const sizes = new Set(assignment.map((replicas) => replicas.length))
  if (sizes.size !== 1 || !assignment.every(isReplicaList)) return { answer: "INVALID_REPLICA_ASSIGNMENT" }
  if (minInsyncReplicas < 1) return { answer: "INVALID_CONFIG" }
  const copy = assignment.map((replicas) => [...replicas])
  storeNewTopic(draft, broker, topic, copy, { minInsyncReplicas, uncleanElection })
  return respondWhenAllHaveLeaders(context, assignment.length)
}

/** ZkAdminManager.createPartitions. */
export function serveExpansion(
  context: TopicRequestContext,
  replicas: readonly BrokerId[] | undefined,
): ZkAdminResponse {
  const { kafka, draft, broker, controller, topic } = context
  if (controller.deletions[topic] !== undefined) return { answer: "INVALID_TOPIC_EXCEPTION" }
  const known = controller.topics[topic]
  if (!known) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  const { version: _, ...stored } = known
  const live = liveBrokers(controller)
  const error = validateExpansion(stored, live, replicas)
  if (error !== null) return { answer: error }
  const expanded = withPartitions(stored, replicas ? [replicas] : placePartitions(kafka, stored, live, 1))
  storeExpansion(draft, broker, topic, expanded)
  return respondWhenAllHaveLeaders(context, expanded.assignment.length)
}

/** ZkAdminManager.alterTopicConfigs. */
export function serveSettings(
  context: TopicRequestContext,
  { minInsyncReplicas, uncleanElection }: Partial<AdminTopicSettings>,
): ZkAdminResponse {
  const { kafka, draft, broker, controller, topic } = context
  if (!isListed(draft, context) || !controller.topics[topic]) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  if (minInsyncReplicas !== undefined && minInsyncReplicas < 1) return { answer: "INVALID_CONFIG" }
  changeSettings(kafka, draft, broker, topic, {
    ...(minInsyncReplicas === undefined ? {} : { minInsyncReplicas }),
    ...(uncleanElection === undefined ? {} : { uncleanElection }),
  })
  return { answer: "NONE" }
}

/** ZkAdminManager.deleteTopics. The response waits until the topic has left the broker's metadata (DelayedDeleteTopics). */
export function serveDeletion(context: TopicRequestContext): ZkAdminResponse {
  const { draft, broker, controller, topic } = context
  if (!isListed(draft, context) || !controller.topics[topic]) return { answer: "UNKNOWN_TOPIC_OR_PARTITION" }
  if (controller.deletions[topic] === undefined) markForDeletion(draft, broker, topic)
  const at = { broker, topic }
  return { answer: "NONE", timesOut: (state) => isListed(state, at) }
}

/** Whether the metadata of the serving broker has the topic. */
const isListed = (
  { metadata }: Pick<ClusterState, "metadata">,
  { broker, topic }: Pick<TopicRequestContext, "broker" | "topic">,
): boolean => Object.keys(metadata[broker]?.partitions ?? {}).some((partition) => topicOf(partition) === topic)

/** The response waits until all partitions of the topic have a leader, the old ones too (DelayedCreatePartitions). */
function respondWhenAllHaveLeaders({ broker, topic }: TopicRequestContext, count: number): ZkAdminResponse {
  const partitions = Array.from({ length: count }, (_, index) => partitionName(topic, index))
  const timesOut = ({ metadata }: ClusterState): boolean =>
    partitions.some((partition) => (metadata[broker]?.partitions[partition]?.leader ?? null) === null)
  return { answer: "NONE", timesOut }
}
