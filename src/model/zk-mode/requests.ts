import { applyEffect } from "../../engine/draft/index.ts"
import { createKafka } from "../broker/config.ts"
import { partitionName } from "../broker/names.ts"
import type { AdminRequest, Answered } from "../broker/requests.ts"
import type { TopicName } from "../broker/state.ts"
import { elect } from "./actions/administration/elections.ts"
import { reassign, targetOfCancellation } from "./actions/administration/reassignment.ts"
import { idleController } from "./actions/administration/serving-controller.ts"
import {
  serveCreation,
  serveDeletion,
  serveExpansion,
  serveSettings,
  type TopicRequestContext,
  type ZkAdminResponse,
} from "./actions/administration/topic-requests.ts"
import type { ClusterConfig } from "./config.ts"
import { metadataInZooKeeper } from "./metadata-in-zookeeper.ts"
import { isrInZooKeeper } from "./replica/change-isr.ts"
import type { ClusterState } from "./state.ts"

/**
 * Sends the request of an admin client to the controller of a cluster at rest. It spends no budget. The configuration must name
 * the topic, with `expandsTo` large enough for all its partitions. The topic's own `uncleanElection` counts only with
 * `kafka.altersUncleanElection`.
 */
export function administer(
  config: ClusterConfig,
  state: ClusterState,
  topic: TopicName,
  request: AdminRequest,
): Answered<ClusterState> {
  const kafka = createKafka(config.kafka, isrInZooKeeper)
  const broker = metadataInZooKeeper(state).controller?.broker
  const controller = broker === undefined ? null : idleController(state, broker)
  let response: ZkAdminResponse = { answer: "REQUEST_TIMED_OUT" }
  if (broker === undefined || controller === null) return { state, ...response }
  const next = applyEffect(state, (draft) => {
    response = serve({ kafka, draft, broker, controller, topic }, request)
  })
  return { state: next, ...response }
}

function serve(context: TopicRequestContext, request: AdminRequest): ZkAdminResponse {
  switch (request.is) {
    case "create":
      return serveCreation(context, request)
    case "add-partition":
      return serveExpansion(context, request.replicas)
    case "configure":
      return serveSettings(context, request)
    case "delete":
      return serveDeletion(context)
    default:
      return { answer: servePartition(context, request) }
  }
}

type PartitionRequest = Exclude<AdminRequest, { is: "create" | "add-partition" | "configure" | "delete" }>

function servePartition(
  { kafka, draft, broker, controller, topic }: TopicRequestContext,
  request: PartitionRequest,
): string {
  const at = { broker, partition: partitionName(topic, request.partition ?? 0) }
  switch (request.is) {
    case "reassign":
      return reassign(kafka, draft, at, request.replicas)
    case "cancel":
      return reassign(kafka, draft, at, targetOfCancellation(controller, at.partition))
    case "elect-preferred":
      return elect(kafka, draft, at, "preferred")
    case "elect-unclean":
      return elect(kafka, draft, at, "unclean")
  }
}
