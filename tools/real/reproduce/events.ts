// The faults and requests of a trace, which are the only steps that a replay applies to real servers.

import type { Step } from "../../../src/engine/index.ts"
import { brokerProcess } from "../../../src/model/broker/index.ts"
import { controllerProcess } from "../../../src/model/kraft/names.ts"
import { linkName } from "../../../src/model/network/state.ts"

/** A fault, a repair or a request. The cluster does all other steps on its own. */
export interface ExternalEvent extends Step {
  /** Its number in the trace. Null for an event that follows the steps of the trace. */
  readonly step: number | null
}

/** Gives the steps of a trace their numbers, which count from 1. */
export const numberSteps = (steps: readonly Step[]): readonly ExternalEvent[] =>
  steps.map(({ action, choice }, index) => ({ action, choice, step: index + 1 }))

const ofController = (action: string, { step }: ExternalEvent): ExternalEvent => ({
  action,
  choice: { voter: 1 },
  step,
})

const controllerEvents: ReadonlyMap<string, string> = new Map([
  ["CutLink", "CrashController"],
  ["HealLink", "RestartController"],
])

/**
 * Translates events for a model with `kraft.grain: log`, in which one process stands for all controllers. One real
 * controller takes its place. A failover restarts it, and it is down while the trace cuts it off from every broker.
 */
export function withOneController(
  events: readonly ExternalEvent[],
  brokers: readonly number[],
): readonly ExternalEvent[] {
  const [first, ...later] = events
  if (first === undefined) return []
  if (first.action === "ChangeController")
    return [
      ofController("CrashController", first),
      ofController("RestartController", first),
      ...withOneController(later, brokers),
    ]
  const links = brokers
    .map(brokerProcess)
    .flatMap((broker) => [linkName(broker, controllerProcess), linkName(controllerProcess, broker)])
  const changed = events
    .slice(0, links.length)
    .filter(({ action }) => action === first.action)
    .map(linkOf)
  const action = controllerEvents.get(first.action)
  return action !== undefined && links.every((link) => changed.includes(link))
    ? [ofController(action, first), ...withOneController(events.slice(links.length), brokers)]
    : [first, ...withOneController(later, brokers)]
}

function linkOf({ choice }: Step): string {
  const { from, to } = choice as { readonly from: string; readonly to: string }
  return linkName(from, to)
}
