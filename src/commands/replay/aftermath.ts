// What the steps of a trace have cost, whichever property the trace is about.

import { sameData } from "../../engine/data.ts"
import { runFairly } from "../../engine/healing.ts"
import { isNotice, type Property, replay, type Step } from "../../engine/index.ts"
import { checkPropertyAt } from "../../formats/trace/judge.ts"
import type { RunEvidence } from "../../incidents/judge/findings/evidence.ts"
import type { RunLosses } from "../../incidents/judge/losses/loss-watch.ts"
import type { LoadedTrace } from "./load.ts"

export interface Aftermath extends RunLosses {
  readonly last: object
  /** The run of a trace, in a model that remembers all that is acknowledged. An incident has its own. */
  readonly run?: Pick<RunEvidence, "cluster" | "steps" | "states">
  /** The outcomes that violate no property, and that `check` would report as seen. */
  readonly allowed: readonly Property<object>[]
}

export function findAftermath(trace: LoadedTrace, steps: readonly Step[]): Aftermath {
  const { system, config, model, incidents, incident } = trace
  if (incident !== undefined) return { ...incident.ending, last: incident.last.state, allowed: incident.notices }
  // Some notices need history that the model tracks only in this configuration.
  const watched = system.watched?.(config) ?? config
  const cluster = { system, config: watched, model: sameData(watched, config) ? model : system.model(watched) }
  const { states } = replay(cluster.model, steps)
  const run = { cluster, steps: steps.slice(0, states.length - 1), states }
  const last = states.at(-1) as object
  const allowed = system
    .properties(watched)
    .filter(
      (one) =>
        isNotice(one) &&
        states.some((state, at) => checkPropertyAt(one, state, states[at - 1], steps[at - 1]) !== null),
    )
  // The empty lists are for a model without records.
  return { last, run, allowed, lost: [], unacknowledged: [], lostTopics: [], ...incidents?.findLosses(states) }
}

/**
 * Whether `--settle` would take more steps after this state: whether one protocol step, other than a consumer's read,
 * can run.
 */
export const isUnsettled = ({ incidents, model }: LoadedTrace, state: object): boolean =>
  incidents !== undefined &&
  runFairly(
    model.actions.filter(({ kind, name }) => kind === "protocol" && name !== "Consume"),
    state,
    1,
  ).steps.length > 0
