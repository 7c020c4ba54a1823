// The response to an admin request that the cluster has accepted. The model has no message for it, so it is read from
// the later states. A request without a response has timed out, and may still take effect.

import { isKraft, type KafkaClusterState, storedMetadata } from "../../../properties/kafka/stored-partitions.ts"
import type { Step } from "../../engine/index.ts"
import { brokerProcess, noBroker, replicaName } from "../../model/broker/index.ts"
import { listPartitionNames } from "../../model/broker/partition-ids.ts"
import type { KraftCluster } from "../../model/kraft/index.ts"
import { newestVersion } from "../../model/kraft/metadata-log.ts"
import type { ClusterState } from "../../model/zk-mode/index.ts"
import { type AdminChoice, controllerRequests, isExpansionBlocked, listsTopic } from "../events/admin-refusals.ts"

/** The states from the one right after the request. */
type Later<S> = readonly [S, ...S[]]

/**
 * The error of the first admin request among some steps that has one, or null. `states` begins with the one after the
 * first step.
 */
export function findAdminError(steps: readonly Step[], states: readonly KafkaClusterState[]): string | null {
  for (const [index, { action, choice }] of steps.entries()) {
    if (action !== "DeleteRecords" && !controllerRequests.includes(action)) continue
    const error = findResponse(
      action,
      choice as AdminChoice,
      states.slice(index) as unknown as Later<KafkaClusterState>,
    )
    if (error !== "NONE") return error ?? "REQUEST_TIMED_OUT"
  }
  return null
}

/** `NONE`, the name of an error, or undefined if no response comes. */
function findResponse(action: string, choice: AdminChoice, later: Later<KafkaClusterState>): string | undefined {
  if (action === "DeleteRecords") return respondToRecordDeletion(choice, later)
  if (isKraft(later[0])) return respondAtCommit(later as Later<KraftCluster>)
  return respondWithZooKeeper(action, choice, later as Later<ClusterState>)
}

/**
 * The first response of a server in the later states, as long as it `canRespond`. `respond` returns false while the
 * server waits, true for success, or the name of an error.
 */
function awaitResponse<S>(
  later: readonly S[],
  canRespond: (state: S) => boolean,
  respond: (state: S) => string | boolean,
): string | undefined {
  for (const state of later) {
    if (!canRespond(state)) return undefined
    const response = respond(state)
    if (response !== false) return response === true ? "NONE" : response
  }
  return undefined
}

/** The controller that has appended the records responds once they are committed. */
function respondAtCommit(later: Later<KraftCluster>): string | undefined {
  const [first] = later
  const { offset } = newestVersion(first)
  return awaitResponse(
    later,
    ({ controller }) => controller.epoch === first.controller.epoch,
    ({ metadataLog }) => metadataLog.committed >= offset,
  )
}

/** The leader waits until all live replicas have deleted the records (DelayedDeleteRecords). */
function respondToRecordDeletion({ broker = noBroker, partition = "" }: AdminChoice, later: Later<KafkaClusterState>) {
  const replicaIn = (state: KafkaClusterState, id: number) => state.replicas[replicaName(id, partition)]
  const offset = replicaIn(later[0], broker)?.logStart ?? 0
  return awaitResponse(
    later,
    (state) => state.brokers[broker]?.status === "up",
    (state) => {
      if (replicaIn(state, broker)?.isOffline) return "KAFKA_STORAGE_ERROR"
      if (!replicaIn(state, broker)?.leadership) return "NOT_LEADER_OR_FOLLOWER"
      const { partitions, brokers } = storedMetadata(state)
      const { replicas = [] } = partitions.find((one) => one.partition === partition) ?? {}
      return replicas.every((id) => brokers[id] === undefined || (replicaIn(state, id)?.logStart ?? 0) >= offset)
    },
  )
}

/** The broker serves requests about topics itself (ZkAdminManager). The others are events of its controller. */
function respondWithZooKeeper(action: string, choice: AdminChoice, later: Later<ClusterState>): string | undefined {
  const { broker, topic, minInsyncReplicas } = choice
  // A tool has written to ZooKeeper itself.
  if (broker === undefined) return "NONE"
  const [first] = later
  const isUp = (state: ClusterState): boolean => state.brokers[broker]?.status === "up"
  if (topic === undefined) {
    // The controller has responded once it has no `task` left, which means that it has handled the event.
    const isController = (state: ClusterState): boolean =>
      isUp(state) && state.controllers[broker] != null && storedMetadata(state).controller?.broker === broker
    return awaitResponse(later, isController, (state) => state.controllers[broker]?.task === null)
  }
  const storedIn = (state: ClusterState) => storedMetadata(state).topics[topic]
  const hasLeaders = (state: ClusterState): boolean =>
    storedIn(state) !== undefined &&
    listPartitionNames(topic, storedIn(state)).every((one) => state.metadata[broker]?.partitions[one]?.leader != null)
  return awaitResponse(later, isUp, (state) => {
    const stored = storedIn(state)
    if (action === "DeleteTopic") return !listsTopic(state, broker, topic)
    if (stored === undefined) return false
    if (action === "AlterMinInsyncReplicas") return stored.minInsyncReplicas === minInsyncReplicas
    // The request has taken the last topic id so far. A topic with another id was created by another request.
    if (action === "CreateTopic")
      return stored.topicId === first.counters.topicIds ? hasLeaders(state) : "TOPIC_ALREADY_EXISTS"
    if (stored.assignment.length > (storedIn(first)?.assignment.length ?? 0)) return hasLeaders(state)
    const hasRead = state.zkClients[brokerProcess(broker)]?.pending.length === 0
    return hasRead && isExpansionBlocked(state, topic) && "REASSIGNMENT_IN_PROGRESS"
  })
}
