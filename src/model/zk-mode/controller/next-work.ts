import type { Draft } from "immer"
import type { BrokerId } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { bringOnline, continueBrokerChanges } from "./broker-changes.ts"
import { endShutdown } from "./controlled-shutdown.ts"
import { startNextEvent, startTask } from "./event-queue.ts"
import { recordElection } from "./fault-history.ts"
import { takeTransitions } from "./offline-replicas.ts"
import { continueReassignments } from "./reassignment.ts"
import { controllerIn } from "./state.ts"

/** Starts the next task that the current event needs. If there is none, the event is done and the next one starts. */
export function continueWork(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = controllerIn(draft, me)
  const transitions = takeTransitions(kafka, controller)
  for (const transition of transitions) recordElection(kafka, draft, controller, transition, "automaticUncleanElection")
  if (transitions.length > 0) startTask(kafka, draft, me, { kind: "writing", transitions })
  else if (Object.keys(controller.starting).length > 0) {
    bringOnline(kafka, draft, me)
    continueWork(kafka, draft, me)
  } else if (controller.registered) {
    continueBrokerChanges(kafka, draft, me)
    continueWork(kafka, draft, me)
  } else if (controller.leaving !== null) {
    endShutdown(draft, me)
    continueWork(kafka, draft, me)
  } else if (!continueReassignments(kafka, draft, me)) {
    controller.task = null
    if (controller.finished) controller.queue.unshift("finishedReassignments")
    startNextEvent(kafka, draft, me)
  }
}
