// The events `Pause` and `Resume`, which a plan inserts among the events of a trace, and helpers that classify events.

import type { Step } from "../../../src/engine/index.ts"
import type { BrokerId } from "../../../src/model/broker/index.ts"
import type { ExternalEvent } from "./events.ts"
import type { PlannedMove } from "./plan.ts"

/**
 * The model has no action for a pause, because any of its processes can be slow. A real broker needs SIGSTOP for that.
 */
export const pause = (broker: BrokerId): ExternalEvent => ({ action: "Pause", choice: { broker }, step: null })
export const resume = (broker: BrokerId): ExternalEvent => ({ action: "Resume", choice: { broker }, step: null })

interface Subject {
  readonly broker?: BrokerId
  readonly follower?: BrokerId
  /** With ZooKeeper, a session belongs to a client such as `broker2`. */
  readonly client?: string
}

/** The broker that an event happens to. */
export function brokerOf({ choice }: Pick<Step, "choice">): BrokerId {
  const { broker, follower, client } = choice as Subject
  return broker ?? follower ?? Number(/\d+$/.exec(`${client}`))
}

/** The timer that fires in a step, if the step is a fault that a pause can cause. */
export function timerOf(step: Step): PlannedMove["timer"] {
  if (step.action === "ExpireSession") return { of: "session", broker: brokerOf(step) }
  return step.action === "ShrinkIsrOfSlowFollower" ? { of: "lag", broker: brokerOf(step) } : undefined
}

export const isKill = ({ action }: Step): boolean => action === "CrashBroker" || action === "RemoveBroker"
