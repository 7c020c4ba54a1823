import { applyEffect } from "../../engine/index.ts"
import { partitionName, type TopicName } from "../broker/index.ts"
import type { AdminRequest, Answered } from "../broker/requests.ts"
import { recordTarget } from "./actions/reassignment.ts"
import type { KraftClusterConfig } from "./config.ts"
import type { ControllerDecision } from "./controller/decision.ts"
import { withoutReassignment, withReplicas } from "./controller/reassign.ts"
import { withElection } from "./controller/requested-election.ts"
import { withSettings } from "./controller/topic-settings.ts"
import { withAssignedTopic, withMorePartitions, withoutTopic } from "./controller/topics.ts"
import { createKraft, type Kraft } from "./kraft.ts"
import { append, newestVersion } from "./metadata-log.ts"
import type { KraftCluster } from "./state.ts"

/**
 * The active controller decides about a request, and responds as Kafka does. No budget limits this. The brokers have replicas only
 * of the topics and partitions that the configuration allows.
 */
export function administer(
  config: KraftClusterConfig,
  state: KraftCluster,
  topic: TopicName,
  request: AdminRequest,
): Answered<KraftCluster> {
  const kraft = createKraft(config)
  if (!kraft.isActive(state)) return { state, answer: "REQUEST_TIMED_OUT" }
  const { metadata } = newestVersion(state)
  const decision = decide(kraft, state, topic, request)
  if (typeof decision === "string") return { state, answer: decision }
  if (decision === metadata) return { state, answer: "NONE" }
  const next = applyEffect(state, (draft) => {
    if (request.is === "create") draft.counters.topicIds += 1
    if (request.is === "reassign" || request.is === "cancel")
      recordTarget(draft, { partition: partitionOf(topic, request) }, metadata, decision)
    append(draft, decision)
  })
  return { state: next, answer: "NONE" }
}

const partitionOf = (topic: TopicName, { partition = 0 }: { readonly partition?: number }): string =>
  partitionName(topic, partition)

/** The metadata after a request, or its error. To add a partition without given replicas, the controller is asked to place 1 itself. */
function decide(
  { kafka, rules }: Kraft,
  state: KraftCluster,
  topic: TopicName,
  request: AdminRequest,
): ControllerDecision {
  const { metadata } = newestVersion(state)
  switch (request.is) {
    case "reassign":
      return withReplicas(rules, metadata, partitionOf(topic, request), request.replicas)
    case "cancel":
      return withoutReassignment(rules, metadata, partitionOf(topic, request))
    case "elect-preferred":
      return withElection(rules, metadata, partitionOf(topic, request), "preferred")
    case "elect-unclean":
      return withElection(rules, metadata, partitionOf(topic, request), "unclean")
    case "configure":
      return withSettings(rules, metadata, topic, request)
    case "add-partition":
      return withMorePartitions({ kafka, rules }, metadata, topic, request.replicas ? [request.replicas] : 1)
    case "create":
      return withAssignedTopic(rules, metadata, { ...request, topic, topicId: state.counters.topicIds + 1 })
    case "delete":
      return withoutTopic(metadata, topic)
  }
}
