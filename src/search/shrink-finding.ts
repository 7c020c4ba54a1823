// Shrinks a finding of the search by a sequence of passes. Each pass returns a violation of the same property, or the finding as it was.
//
// Invariant: a finding of no known bug never shrinks to one of a known bug. So it is shrunk with all fixes, or is blamed again.

import { findSafetyViolation } from "../engine/first-unsafe.ts"
import { newPropertyChecker } from "../engine/property-checker.ts"
import { replacedRules } from "../formats/spec/extension.ts"
import { requireCluster, type SearchFinding, scenarioSpec } from "./clusters/build.ts"
import { reproduceIn } from "./clusters/reproduce.ts"
import type { SearchContext } from "./context.ts"
import { blame } from "./known-bugs/blame.ts"
import { listKnownBugs } from "./plan.ts"
import { dropFixes, shrinkCluster, trimBudgets } from "./shrink/cluster.ts"
import { dropEventsAndRetime } from "./shrink/fewer-events.ts"
import { withShortHealing } from "./shrink/short-healing.ts"
import { dropSteps, dropStepsPatiently, searchShorterSteps } from "./shrink/steps.ts"
import { deliverPromptly, dropEventsInOrder, expandSubsteps } from "./shrink/timing.ts"
import type { NumberedFinding } from "./tally.ts"

type ShrinkPass = (context: SearchContext, found: SearchFinding) => SearchFinding

const runPasses = (context: SearchContext, found: SearchFinding, passes: readonly ShrinkPass[]): SearchFinding =>
  passes.reduce((best, pass) => pass(context, best), found)

/** Fewer faults and processes leave fewer states, so the later passes are faster and get further. */
const toSmallCluster: readonly ShrinkPass[] = [dropStepsPatiently, trimBudgets, shrinkCluster, trimBudgets]

/** Leaves the events that matter, and the messages whose timing matters. */
const toFewEvents: readonly ShrinkPass[] = [deliverPromptly, dropEventsAndTheirBudgets, dropEventsInOrder]

function dropEventsAndTheirBudgets(context: SearchContext, found: SearchFinding): SearchFinding {
  const fewer = dropEventsAndRetime(context, found)
  return fewer === found ? found : trimBudgets(context, fewer)
}

/** The passes for a timing of given events. The result has only some of those events, in their order and in their cluster. */
const withinGivenEvents: readonly ShrinkPass[] = [
  dropStepsPatiently,
  deliverPromptly,
  (context, found) => dropEventsAndRetime(context, found, { keepsChoices: true }),
  dropStepsPatiently,
  dropFixes,
]

/**
 * Shrinks the cluster of a finding, and then its steps. `withShortHealing` limits the healing of each candidate, so
 * that stalls cost less.
 */
export const shrinkFinding = (context: SearchContext, found: NumberedFinding): SearchFinding =>
  withShortHealing(context, found, (limited) => shrinkAsNewBug(limited, found))

/** Shrinks the hit of a known bug, as far as it stays a hit of that bug. */
export function shrinkHit(context: SearchContext, hit: SearchFinding, id: string): SearchFinding {
  const shrunk = withShortHealing(context, hit, (limited) => shrinkClusterAndSteps(limited, hit))
  return blame(context, shrunk).knownBug === id ? shrunk : dropFixes(context, hit)
}

/** Shrinks a timing of given events. */
export const shrinkTiming = (context: SearchContext, found: SearchFinding): SearchFinding =>
  withShortHealing(context, found, (limited) => runPasses(limited, found, withinGivenEvents))

/**
 * Shrinks with all known bugs fixed, if the violation survives that. It may not if it comes from a stored trace
 * (`found.trace`), or if it needs both a replaced rule and a known bug.
 */
function shrinkAsNewBug(context: SearchContext, found: NumberedFinding): SearchFinding {
  const fixedBugs = listKnownBugs(context.plan)
  const mayNeedKnownBug = found.trace !== undefined || replacedRules(context.plan.system).length > 0
  const fixed = mayNeedKnownBug ? reproduceIn(context.build, found, { fixedBugs }) : found
  if (fixed !== undefined) return shrinkWithAllFixes(context, fixed)
  // The violation needs a known bug. A stored trace is short already, so it is not shrunk. Any other could shrink to a
  // trace that shows only the known bug, so the result is blamed again.
  const shrunk = found.trace === undefined ? shrinkClusterAndSteps(context, found) : undefined
  return shrunk && blame(context, shrunk).knownBug === undefined ? shrunk : dropFixes(context, found)
}

function shrinkWithAllFixes(context: SearchContext, found: SearchFinding): SearchFinding {
  const shrunk = shrinkClusterAndSteps(context, found)
  // Shrinking checks only the violated property. A shrunk stall may violate a safety property on its way, which is the
  // better report.
  const stall = shrunk.violation.healing && reproduceIn(context.build, shrunk, { fixedBugs: found.spec.fixedBugs })
  if (stall === undefined) return shrunk
  const { model, properties } = requireCluster(context.build, stall.spec)
  const { steps, healing = [] } = stall.violation
  const violation = findSafetyViolation(model, newPropertyChecker(properties), [...steps, ...healing])
  return violation === undefined ? shrunk : shrinkClusterAndSteps(context, { ...stall, violation })
}

function shrinkClusterAndSteps(context: SearchContext, found: SearchFinding): SearchFinding {
  const { plan, build } = context
  const { fixedBugs } = found.spec
  const small = runPasses(context, found, toSmallCluster)
  const coarse = runPasses(context, small, toFewEvents)
  // Without `vary`, a user expects a trace of the scenario as it is written.
  const home = (plan.variations.length === 0 && reproduceInScenario(context, small, coarse)) || coarse
  // A trace without fixes shows the release as it is. It is preferred if it also fails with them, and so is still new.
  const released = fixedBugs.length === 0 ? undefined : reproduceIn(build, home, { fixedBugs: [] })
  const shortest = released && searchShorterSteps(context, released)
  if (shortest !== undefined && reproduceIn(build, shortest, { fixedBugs }) !== undefined) return shortest
  return dropFixes(context, searchShorterSteps(context, home))
}

/**
 * Moves a finding to the scenario's own cluster. It tries the steps of `fine`, and the shortest steps of the `coarse`
 * model with their prompt deliveries written out, and returns the shorter result.
 */
function reproduceInScenario(
  context: SearchContext,
  fine: SearchFinding,
  coarse: SearchFinding,
): SearchFinding | undefined {
  const { build } = context
  const spec = scenarioSpec(fine.spec.fixedBugs)
  const others =
    coarse === fine && coarse.spec.settings === undefined
      ? []
      : [expandSubsteps(build, coarse.spec, searchShorterSteps(context, coarse).violation.steps)]
  return [fine.violation.steps, ...others]
    .flatMap((steps) => reproduceIn(build, { spec, violation: { ...fine.violation, steps } }, {}) ?? [])
    .map((finding) => dropSteps(context, finding))
    .toSorted((a, b) => a.violation.length - b.violation.length)[0]
}
