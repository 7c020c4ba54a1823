import type { Visible } from "../../../../engine/model.ts"
import type { BrokerId } from "../../../broker/state.ts"
import type { Retry } from "../../../extension.ts"
import { startTask } from "../../controller/event-queue.ts"
import { recordElection } from "../../controller/fault-history.ts"
import { isElection, planTransitions } from "../../controller/transitions.ts"
import { resumeElections } from "../../controller/unelected.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { idleController } from "../administration/serving-controller.ts"

/**
 * The controller with the highest epoch repeats the election of a partition without a leader. If that controller has
 * been replaced, its successor holds the election anyway. This runs when an action that a user has added calls
 * `decideAgain`. `resumeElections` ends any postponement of this partition's election, so that `planTransitions`
 * includes it.
 */
export function retryElection(kafka: ZkKafka): Retry<ClusterState> {
  const findNewest = ({ controllers }: Visible<ClusterState>): BrokerId =>
    kafka.brokers.reduce((a, b) => ((controllers[b]?.epoch ?? 0) > (controllers[a]?.epoch ?? 0) ? b : a))
  return {
    isReady: (state) => idleController(state, findNewest(state)) !== null,
    decide(draft, partition) {
      const broker = findNewest(draft)
      const controller = draft.controllers[broker]
      if (!controller) return
      resumeElections(controller, (waiting) => waiting === partition)
      const transition = planTransitions(kafka, controller).find((one) => one.partition === partition)
      if (transition === undefined || !isElection(controller, transition)) return
      recordElection(kafka, draft, controller, transition, "automaticUncleanElection")
      startTask(kafka, draft, broker, { kind: "writing", transitions: [transition] })
    },
  }
}
