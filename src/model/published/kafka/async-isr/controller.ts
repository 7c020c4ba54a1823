import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { excluding, replicaSet, subsets } from "../replica-sets.ts"
import type { AsyncIsrConfig } from "./config.ts"
import { type AsyncIsrState, theLeader } from "./state.ts"

/** The actions of the controller. Every ISR that it writes gets a version, and an update that informs the leader. */
export function asyncControllerActions(
  { maxVersion }: AsyncIsrConfig,
  followers: readonly BrokerId[],
): readonly Action<AsyncIsrState>[] {
  /** The controller sees a broker fail. */
  const shrinkIsr = action<AsyncIsrState, { replica: BrokerId }>("ControllerShrinkIsr", {
    kind: "fault",
    cites: ["published.async-controller-shrink-isr"],
    choices: followers.map((replica) => ({ replica })),
    guard: ({ controller }, { replica }) => controller.isr.includes(replica) && controller.version < maxVersion,
    effect: (draft, { replica }) => write(draft, excluding(draft.controller.isr, replica)),
  })

  /**
   * The controller accepts an ISR that the leader has requested for the current version. `requests` holds the requested
   * ISRs by version, so a request for an earlier version stays there and is never accepted.
   */
  const handleRequest = action<AsyncIsrState, { isr: readonly BrokerId[] }>("ControllerHandleRequest", {
    kind: "protocol",
    cites: ["published.async-controller-handle-request"],
    choices: subsets(followers).map((some) => ({ isr: replicaSet([theLeader, ...some]) })),
    guard: ({ controller, requests }, { isr }) =>
      controller.version < maxVersion &&
      (requests[controller.version] ?? []).some((requested) => requested.join() === isr.join()),
    effect: (draft, { isr }) => write(draft, isr),
  })

  return [shrinkIsr, handleRequest]
}

function write({ controller, updates }: Draft<AsyncIsrState>, isr: readonly BrokerId[]): void {
  controller.version += 1
  controller.isr = [...isr]
  updates[controller.version] = [...isr]
}
