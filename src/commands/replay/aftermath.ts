// What the steps of a trace have cost, whichever property the trace is about.

import { sameData } from "../../engine/data.ts"
import { runFairly } from "../../engine/healing.ts"
import { isNotice, type Property, type Refusal, replay, type Step } from "../../engine/index.ts"
import { checkPropertyAt } from "../../formats/trace/judge.ts"
import type { RunLosses } from "../../incidents/result/loss-watch.ts"
import type { LoadedTrace } from "./load.ts"

export interface Aftermath extends RunLosses {
  readonly last: object
  /** The outcomes that violate no property, and that `check` would report as seen. */
  readonly allowed: readonly Property<object>[]
}

export function findAftermath(trace: LoadedTrace, steps: readonly Step[]): Aftermath {
  const { system, config, model, incidents, incident } = trace
  if (incident !== undefined) return { ...incident.ending, last: incident.last.state, allowed: incident.notices }
  // Some notices need history that the model tracks only in this configuration.
  const watched = system.watched?.(config) ?? config
  const { states } = replay(sameData(watched, config) ? model : system.model(watched), steps)
  const last = states.at(-1) as object
  const allowed = system
    .properties(watched)
    .filter(
      (one) =>
        isNotice(one) &&
        states.some((state, at) => checkPropertyAt(one, state, states[at - 1], steps[at - 1]) !== null),
    )
  return { last, allowed, lost: [], unacknowledged: [], lostTopics: [], ...incidents?.findLosses(states) }
}

/** Whether `--settle` would take more steps after this state. */
export const isUnsettled = ({ incidents, model }: LoadedTrace, state: object): boolean =>
  incidents !== undefined &&
  runFairly(
    model.actions.filter(({ kind, name }) => kind === "protocol" && name !== "Consume"),
    state,
    1,
  ).steps.length > 0

/** Why a fault or a request of a trace is not possible, in Kafka's terms. */
export function explainRefusedEvent(
  { incidents, model, data }: LoadedTrace,
  { kind, budget, index, step }: Refusal,
): string | undefined {
  if (incidents === undefined || kind !== "not-enabled" || budget !== undefined) return undefined
  if (model.actions.find(({ name }) => name === step.action)?.kind === "protocol") return undefined
  return incidents.explainImpossible(replay(model, data.steps.slice(0, index)).states.at(-1) as object, step)
}
