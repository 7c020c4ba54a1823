import { retrace, type Violation } from "../../engine/index.ts"
import type { Trace } from "../../formats/trace/read.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import { createTrace } from "../../formats/trace/violation.ts"
import { QuorateError } from "../../support/errors.ts"
import { withoutNeedlessSteps } from "./mixed/blame.ts"
import { withPromptMessages } from "./mixed/coarser.ts"
import type { SearchPlan } from "./mixed/plan.ts"
import { buildCounterexample } from "./mixed/report.ts"
import { shrinkSteps, withOwnBudgets } from "./mixed/shrink-cluster.ts"
import { shortLength, shrinkByEvents } from "./mixed/shrink-long.ts"
import { newSubjects, type SearchFinding } from "./mixed/subjects.ts"

/** Shrinks a saved trace until it fits a screen, or `shouldStop` ends it. Its rules and its cluster size stay as they are. */
export function shrinkTrace(
  { file, system, config, model, property, data }: Trace,
  shouldStop: () => boolean,
): { readonly data: TraceData; readonly violation: Violation } {
  const { steps, healing = [], loop = [] } = data
  if (property.kind === "noDeadlock" || property.kind === "sometimes")
    throw new QuorateError(
      "USAGE",
      `--shrink: expected the violation of a property, but ${file} leads to a goal or a deadlock`,
    )
  const start = retrace(model, [property], { property: property.name, steps, healing, loop })
  if (start === undefined)
    throw new QuorateError(
      "USAGE",
      `--shrink: expected a counterexample, but ${file} violates no property. Replay it without --shrink to see what it does`,
    )
  const plan: SearchPlan = {
    system,
    config,
    propertyNames: [property.name],
    variations: [],
    knownDefects: [],
    allowedLosses: {},
    seed: 1,
    runs: 0,
    depth: undefined,
    isEndless: false,
    insistsOnGoals: false,
  }
  const subjects = newSubjects(plan)
  const blameContext = { subjects, knownDefects: [], shouldStop }
  let best: SearchFinding = { variation: { drawn: [], corrected: [] }, violation: start }
  // Each round of events costs twice as much as the one before, so single steps get their turn in between.
  for (let rounds = 3; !shouldStop(); rounds += 1) {
    const fewer = withOwnBudgets(
      subjects,
      withoutNeedlessSteps(blameContext, shrinkByEvents(plan, blameContext, best, rounds)),
    )
    best = shrinkSteps(blameContext, withPromptMessages(plan, subjects, fewer))
    const { length, shortest } = best.violation
    if (shortest === true || length <= shortLength) break
  }
  const violation = {
    ...best.violation,
    shrunkFrom: steps.length,
    shrinkingStopped: best.violation.shortest !== true && shouldStop(),
  }
  const origin = { ...buildCounterexample(plan, subjects, best), system, file: data.scenario }
  return { data: createTrace({ by: data.found?.by ?? "hand" }, origin, violation), violation }
}
