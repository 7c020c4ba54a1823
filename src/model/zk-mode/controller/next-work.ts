/**
 * Decides what the controller on broker `me` does next within an event. It keeps no list of steps. After each response
 * from ZooKeeper it looks at its cached state for work that is left: partition states to write, deletions,
 * reassignments, broker changes and so on. Work that needs ZooKeeper starts a task, and the loop pauses until the
 * task's response arrives. The event ends when no work is left.
 */
import type { Draft } from "immer"
import type { BrokerId } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { bringOnline, continueBrokerChanges } from "./broker-changes.ts"
import { endShutdown } from "./controlled-shutdown.ts"
import { lookUpController, resign } from "./controller-election.ts"
import { startNextEvent, startTask } from "./event-queue.ts"
import { recordElection } from "./fault-history.ts"
import { takeTransitions } from "./offline-replicas.ts"
import { continueReassignments } from "./reassignment.ts"
import { controllerIn } from "./state.ts"
import { continueDeletions, resumeDueDeletions, takeConfirmation } from "./topic-deletion.ts"

/** Starts the next task that the current event needs. If there is none, the event is done and the next one starts. */
export function continueWork(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = controllerIn(draft, me)
  controller.task = null
  while (controller.task === null && doNextWork(kafka, draft, me));
  if (controller.task !== null) return
  // `finished` has the reassignments to remove from /admin/reassign_partitions, which comes before any other event.
  // `controllerChange` is queued if the controller has learned during this event that it has been replaced.
  if (controller.finished) controller.queue.unshift("finishedReassignments")
  if (controller.queue[0] !== "controllerChange") startNextEvent(kafka, draft, me)
  else {
    resign(kafka, draft, me)
    lookUpController(kafka, draft, me)
  }
}

/**
 * Does the first work that is left, in Kafka's order within an event. Returns whether there was any. `starting` has the
 * brokers to bring online, `registered` is set while broker changes are left, and `leaving` is the controlled shutdown
 * to respond to. Last come the brokers' confirmations of deleted replicas.
 */
function doNextWork(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): boolean {
  const controller = controllerIn(draft, me)
  if (writeTransitions(kafka, draft, me) || continueDeletions(kafka, draft, me)) return true
  if (continueReassignments(kafka, draft, me) || resumeDueDeletions(kafka, controller)) return true
  if (Object.keys(controller.starting).length > 0) bringOnline(kafka, draft, me)
  else if (controller.registered) continueBrokerChanges(kafka, draft, me)
  else if (controller.leaving !== null) endShutdown(draft, me)
  else if (controller.isInFailover && !controller.finished) endFailover(kafka, draft, me)
  else return takeConfirmation(kafka, controller)
  return true
}

/** Kafka runs the preferred elections that a tool has requested, and then removes their node (KafkaController.onReplicaElection). */
function endFailover(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  if (kafka.behaviour.makesRedundantWrites) startTask(kafka, draft, me, { kind: "endingFailover" })
  else delete controllerIn(draft, me).isInFailover
}

function writeTransitions(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): boolean {
  const transitions = takeTransitions(kafka, draft, me)
  for (const transition of transitions)
    recordElection(kafka, draft, controllerIn(draft, me), transition, "automaticUncleanElection")
  if (transitions.length > 0) startTask(kafka, draft, me, { kind: "writing", transitions })
  return transitions.length > 0
}
