// Explains why a trace cannot run on real servers: which step needs exact timing, or which rule or setting the real
// cluster lacks. It finds out by replaying variants of the trace in the model.

import { heal, runFairly } from "../../../src/engine/healing.ts"
import { replay, type Step } from "../../../src/engine/index.ts"
import { listEvents } from "../../../src/engine/random/generate/retime.ts"
import { applyStep, initialState } from "../../../src/engine/walk.ts"
import { withValue } from "../../../src/formats/spec/profiled-config.ts"
import { checkPropertyAt } from "../../../src/formats/trace/judge.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { formatTraceStep } from "../../../src/formats/trace/steps.ts"
import { newObstacle, type ReproductionObstacle } from "./plan.ts"
import type { ConfigDifference } from "./release-model.ts"

const stepsMax = 2_000

/**
 * Whether the property is violated in a settled cluster, if the first `exact` steps run as written, and after them only
 * the faults and requests run, with the cluster settling after each.
 */
function violatesWhenSettled(
  { model, property }: Pick<Trace, "model" | "property">,
  steps: readonly Step[],
  exact: number,
): boolean {
  const protocol = model.actions.filter(({ kind }) => kind === "protocol")
  const rest = (from: object): object => runFairly(protocol, from, stepsMax).state
  const start = initialState(model)
  let state = rest(replay(model, steps.slice(0, exact)).states.at(-1) ?? start)
  if (checkPropertyAt(property, state, start, steps[exact - 1]) !== null) return true
  for (const event of listEvents(model, steps.slice(exact))) {
    const before = state
    state = rest(applyStep(model, before, event) ?? before)
    if (checkPropertyAt(property, state, before, event) !== null) return true
  }
  return property.kind === "afterHealing" && property.broken(heal(model, state, stepsMax, property).state) !== null
}

/**
 * Bisects the first `length` steps of a trace for the one that needs exact timing. Undefined if the violation also
 * occurs when the cluster settles after each event.
 */
export function findTimingObstacle(trace: Trace, length: number): ReproductionObstacle | undefined {
  const steps = trace.data.steps.slice(0, length)
  const { name, kind } = trace.property
  if (violatesWhenSettled(trace, steps, 0)) return undefined
  if (!violatesWhenSettled(trace, steps, length))
    return newObstacle(
      length === 0 ? null : length,
      kind === "afterHealing"
        ? `${name} is violated only if the messages after the last step arrive in a certain order.`
        : `${name} is violated only for a moment. The violation is gone once the cluster has settled.`,
    )
  // With the first `gone` steps run as written the violation is absent, and with the first `shown` it occurs.
  let gone = 0
  let shown = length
  while (shown - gone > 1) {
    const middle = (gone + shown) >> 1
    if (violatesWhenSettled(trace, steps, middle)) shown = middle
    else gone = middle
  }
  const step = formatTraceStep(steps[gone] as Step)
  return newObstacle(
    shown,
    `${step} needs exact timing. If the cluster settles before that step, ${name} is not violated.`,
  )
}

/** The configuration differences that the violation depends on: it is gone if any one of them has its real value. */
export const findNeededDifferences = (
  trace: Trace,
  length: number,
  all: readonly ConfigDifference[],
): readonly ConfigDifference[] =>
  all.filter(({ id, inCluster }) => {
    const model = trace.system.model(withValue(trace.config, id.split("."), inCluster))
    return !violatesWhenSettled({ model, property: trace.property }, trace.data.steps.slice(0, length), 0)
  })
