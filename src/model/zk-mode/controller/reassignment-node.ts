/**
 * Reassignments that a tool requests through the node /admin/reassign_partitions. The controller starts the requests
 * that it reads there, collects the completed and rejected ones in `finished`, and then rewrites the node without them.
 */
import type { Draft } from "immer"
import { topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkWatchEvent } from "../../zookeeper/index.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import { markFinished } from "./assignments.ts"
import { replicasOf } from "./context.ts"
import { enqueue, startTask } from "./event-queue.ts"
import type { ReadResults } from "./read-results.ts"
import { recordRequest, targetsOf } from "./reassignment-start.ts"
import { controllerIn, type ReassignmentTargets, type ZkController } from "./state.ts"
import { removesRequestWithTopic } from "./topic-deletion.variants.ts"

const requestsIn = (found: ReadResults) =>
  Object.entries((found.get(paths.reassignments)?.data ?? {}) as ReassignmentTargets)

/** Since 1.1 the controller notices only that /admin/reassign_partitions is created (PartitionReassignmentHandler). */
export function handleRequestsEvent(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  type: ZkWatchEvent["type"],
): void {
  if (type === "NodeCreated" || (type === "NodeDataChanged" && kafka.behaviour.addedReassignment === "started"))
    enqueue(kafka, draft, me, "requestedReassignments")
}

/**
 * Starts the requests in the node. It rejects a partition that is unknown or is being deleted
 * (KafkaController.processZkPartitionReassignment).
 */
export function startRequested(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  controller: Draft<ZkController>,
  found: ReadResults,
): void {
  for (const [partition, target] of requestsIn(found)) {
    if (targetsOf(controller)[partition]?.join() === target.join()) continue
    if (overlooksRequest(kafka, controller, partition)) continue
    if (replicasOf(controller, partition).length === 0 || controller.deletions[topicOf(partition)] !== undefined)
      markFinished(kafka, controller, partition, target)
    else {
      recordRequest(draft, controller, partition, target)
      controller.reassignments[partition] = { kind: "asked", target: [...target] }
    }
  }
}

/**
 * Writes the node without the finished requests (KafkaController.maybeRemoveFromZkReassignment). From 1.1 to 2.3 the
 * controller kept only the requests that it had started. Returns whether a task was started.
 */
export function removeFinished(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, found: ReadResults): boolean {
  const controller = controllerIn(draft, me)
  const remaining = requestsIn(found)
    .filter(([partition, target]) => controller.finished?.[partition]?.join() !== target.join())
    .filter(([partition]) => controller.reassignments[partition] || !overwritesAddedRequests(kafka.behaviour))
  delete controller.finished
  if (!found.has(paths.reassignments)) return false
  startTask(kafka, draft, me, { kind: "listing", remaining: Object.fromEntries(remaining) })
  return true
}

/** From 1.1 to 2.3 the controller overwrote requests that a tool had added to the node. */
const overwritesAddedRequests = ({ addedReassignment }: ZkBehaviour): boolean => addedReassignment === "dropped"

/** Before 1.1 the controller read the node after each change. It skipped a deleted topic's request, which it still counted as running. */
const overlooksRequest = (kafka: ZkKafka, controller: ZkController, partition: PartitionName): boolean =>
  controller.reassignments[partition]?.kind === "stalled" &&
  replicasOf(controller, partition).length === 0 &&
  kafka.behaviour.addedReassignment === "started" &&
  !removesRequestWithTopic(kafka)
