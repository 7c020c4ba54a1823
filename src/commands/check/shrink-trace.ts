import { retrace, type Violation } from "../../engine/index.ts"
import type { Trace } from "../../formats/trace/read.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import { createTrace } from "../../formats/trace/violation.ts"
import { newClusterBuilder, type SearchFinding } from "../../search/clusters/build.ts"
import { withoutNeedlessSteps } from "../../search/known-bugs/blame.ts"
import type { SearchPlan } from "../../search/plan.ts"
import { buildCounterexample } from "../../search/report.ts"
import { shortLength, shrinkByEvents } from "../../search/shrink/events.ts"
import { shrinkSteps, withOwnBudgets } from "../../search/shrink/shrink.ts"
import { withPromptMessages } from "../../search/shrink/timing.ts"
import { QuorateError } from "../../support/errors.ts"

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
  const build = newClusterBuilder(plan)
  const blameContext = { build, knownDefects: [], shouldStop }
  let best: SearchFinding = { spec: { picks: [], fixedBugs: [] }, violation: start }
  // Each round of events costs twice as much as the one before, so single steps get their turn in between.
  for (let rounds = 3; !shouldStop(); rounds += 1) {
    const fewer = withOwnBudgets(
      build,
      withoutNeedlessSteps(blameContext, shrinkByEvents(plan, blameContext, best, rounds)),
    )
    best = shrinkSteps(blameContext, withPromptMessages(plan, build, fewer))
    const { length, shortest } = best.violation
    if (shortest === true || length <= shortLength) break
  }
  const violation = {
    ...best.violation,
    shrunkFrom: steps.length,
    shrinkingStopped: best.violation.shortest !== true && shouldStop(),
  }
  const origin = { ...buildCounterexample(plan, build, best), system, file: data.scenario }
  return { data: createTrace({ by: data.found?.by ?? "hand" }, origin, violation), violation }
}
