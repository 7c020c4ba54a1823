// Implements `--shrink` for a saved trace, by repeating the shrinking passes of `src/search` with growing effort.

import { retrace, type Violation } from "../../engine/index.ts"
import type { Trace } from "../../formats/trace/read.ts"
import type { TraceData } from "../../formats/trace/trace.ts"
import { createTrace } from "../../formats/trace/violation.ts"
import { type SearchFinding, scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { createPlan } from "../../search/plan.ts"
import { buildCounterexample } from "../../search/report.ts"
import { trimBudgets } from "../../search/shrink/cluster.ts"
import { dropEventsAndRetime } from "../../search/shrink/fewer-events.ts"
import { withShortHealing } from "../../search/shrink/short-healing.ts"
import { dropSteps, searchShorterSteps } from "../../search/shrink/steps.ts"
import { deliverPromptly, dropEventsInOrder, shortLength } from "../../search/shrink/timing.ts"
import { QuorateError } from "../../support/errors.ts"

const usageError = (message: string): QuorateError => new QuorateError("USAGE", `--shrink: ${message}`)

/**
 * Shrinks a saved trace until it fits a screen, or `shouldStop` ends it. Its rules and its cluster size stay as they
 * are.
 */
export function shrinkTrace(
  { file, system, config, model, property, data }: Trace,
  shouldStop: () => boolean,
): { readonly data: TraceData; readonly violation: Violation } {
  const { steps, healing = [], loop = [] } = data
  if (property.kind === "noDeadlock" || property.kind === "sometimes")
    throw usageError(`expected the violation of a property, but ${file} leads to a goal or a deadlock`)
  if (property.kind === "leadsTo")
    throw usageError(`${file} violates a leadsTo property, and such a trace cannot be shrunk`)
  const start = retrace(model, [property], { property: property.name, steps, healing, loop })
  if (start === undefined)
    throw usageError(
      `expected a counterexample, but ${file} violates no property. Replay it without --shrink to see what it does`,
    )
  const plan = createPlan({ system, config }, { propertyNames: [property.name] })
  const context = newSearchContext(plan, shouldStop)
  let best: SearchFinding = { spec: scenarioSpec(), violation: start }
  // `dropEventsInOrder` makes `rounds` rounds, and each costs twice as much as the one before. A check makes two, so
  // this begins with three. The passes on single steps get their turn before each further round. `withShortHealing`
  // limits the healing of each candidate, so that stalls cost less.
  for (let rounds = 3; !shouldStop(); rounds += 1) {
    best = withShortHealing(context, best, (limited) => {
      const retimed = dropEventsAndRetime(limited, best, { round: rounds })
      const fewer = dropSteps(limited, dropEventsInOrder(limited, retimed, rounds))
      return searchShorterSteps(limited, deliverPromptly(limited, trimBudgets(limited, fewer)))
    })
    const { length, shortest } = best.violation
    if (shortest === true || length <= shortLength) break
  }
  const violation = {
    ...best.violation,
    shrunkFrom: steps.length,
    shrinkingStopped: best.violation.shortest !== true && shouldStop(),
  }
  const origin = { ...buildCounterexample(context, best), system, file: data.scenario }
  return { data: createTrace({ by: data.found?.by ?? "hand" }, origin, violation), violation }
}
