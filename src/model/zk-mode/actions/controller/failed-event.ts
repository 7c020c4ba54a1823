import { type Action, action } from "../../../../engine/model.ts"
import type { BrokerId } from "../../../broker/state.ts"
import type { FailingPoint } from "../../controller/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"

/**
 * Builds a fault that arms an unexpected error in the controller: the next event that reaches the chosen point fails
 * there. The controller only logs the error (KafkaController.process).
 */
const defineFailure =
  (name: string, budget: string, rule: string, points: readonly FailingPoint[]) =>
  (kafka: ZkKafka): Action<ClusterState> =>
    action<ClusterState, { readonly broker: BrokerId; readonly at: FailingPoint }>(name, {
      kind: "fault",
      spends: budget,
      cites: [rule],
      choices: kafka.brokers.flatMap((broker) => points.map((at) => ({ broker, at }))),
      guard: (state, { broker }) => state.controllers[broker] !== null && !state.controllers[broker]?.failsAt,
      effect(draft, { broker, at }) {
        const controller = draft.controllers[broker]
        if (controller) controller.failsAt = at
      },
    })

/** An event about brokers, topics or deletions fails. */
export const failControllerEvent = defineFailure("FailControllerEvent", "failedEvents", "kafka.failed-event", [
  "brokers",
  "topics",
  "deletions",
  "brokerStartup",
])

/** A reassignment fails after its replicas are stored, and before they learn of it. */
export const failReassignment = defineFailure("FailReassignment", "failedReassignments", "kafka.failed-reassignment", [
  "reassignment",
])
