import { findSafetyViolation } from "../../engine/first-unsafe.ts"
import { sampleRuns, shorten } from "../../engine/index.ts"
import { newPropertyChecker } from "../../engine/property-checker.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import type { ClusterBuilder, ClusterSpec, SearchFinding } from "../clusters/build.ts"
import { countSpentBudgets, listClusterSettings, requireCluster, scenarioSpec } from "../clusters/build.ts"
import type { SearchContext } from "../context.ts"
import { blame, reproduceIn, withoutNeedlessSteps } from "../known-bugs/blame.ts"
import { listKnownBugs, type SearchPlan } from "../plan.ts"
import type { NumberedFinding } from "../tally.ts"
import { withFewerEvents } from "./fewer-events.ts"
import { withShortHealing } from "./short-healing.ts"
import { expandSubsteps, shrinkByEvents, withPromptMessages } from "./timing.ts"

/** What shrinking may cost: runs in each smaller cluster, smaller clusters to try, rounds of `shrinkByEvents`, and states for the steps. */
const limits = { runs: 24, clusters: 6, eventRounds: 2, states: 10_000 } as const

/**
 * Shrinks the cluster of a finding, and then its steps. Fewer faults and processes leave fewer states, so the steps then shrink
 * faster and further. The finding has all fixes, so that it cannot turn into a known bug on the way.
 */
export const shrinkFinding = (context: SearchContext, found: NumberedFinding): SearchFinding =>
  withShortHealing(context, found, (limited) => shrinkAsNewBug(limited, found))

function shrinkAsNewBug(context: SearchContext, found: NumberedFinding): SearchFinding {
  const fixedBugs = listKnownBugs(context.plan)
  const mayNeedKnownBug = found.trace !== undefined || replacedRules(context.plan.system).length > 0
  const fixed = mayNeedKnownBug ? reproduceIn(context.build, found, { fixedBugs }) : found
  if (fixed !== undefined) return shrinkWithAllFixes(context, fixed)
  // A stored trace is short already. Without all fixes, a shorter trace could show only a known bug, so it is blamed again.
  const shrunk = found.trace === undefined ? shrinkClusterAndSteps(context, found) : undefined
  return shrunk && blame(context, shrunk).knownBug === undefined ? shrunk : dropNeedlessFixes(context.build, found)
}

/** Shrinks a timing of given events. The result has only some of those events, in their order and in their cluster. */
export const shrinkTiming = (context: SearchContext, found: SearchFinding): SearchFinding =>
  withShortHealing(context, found, (limited) => {
    const prompt = withPromptMessages(limited, withoutNeedlessSteps(limited, found, limits.states))
    const fewer = withFewerEvents(limited, prompt, { keepsChoices: true })
    return dropNeedlessFixes(limited.build, withoutNeedlessSteps(limited, fewer, limits.states))
  })

function shrinkWithAllFixes(context: SearchContext, found: SearchFinding): SearchFinding {
  const shrunk = shrinkClusterAndSteps(context, found)
  // Shrinking checks one property. A shrunk run that does not heal may violate a graver one first.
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
  const narrow = withOwnBudgets(build, withoutNeedlessSteps(context, found, limits.states))
  const small = withOwnBudgets(build, shrinkCluster(context, narrow))
  const prompt = withPromptMessages(context, small)
  const fewer = withFewerEvents(context, prompt)
  const coarse = shrinkByEvents(context, fewer === prompt ? prompt : withOwnBudgets(build, fewer), limits.eventRounds)
  // Without `vary`, a user expects a trace of the scenario as it is written.
  const home = (plan.variations.length === 0 && reproduceInScenario(context, small, coarse)) || coarse
  const released = fixedBugs.length === 0 ? undefined : reproduceIn(build, home, { fixedBugs: [] })
  const shortest = released && shrinkSteps(context, released)
  if (shortest !== undefined && reproduceIn(build, shortest, { fixedBugs }) !== undefined) return shortest
  return dropNeedlessFixes(build, shrinkSteps(context, home))
}

/** The same finding with only the budgets that its steps spend. */
export function withOwnBudgets(build: ClusterBuilder, finding: SearchFinding): SearchFinding {
  const { model } = requireCluster(build, finding.spec)
  const budgets = Object.fromEntries(countSpentBudgets(model, finding.violation.steps))
  return reproduceIn(build, finding, { budgets }) ?? finding
}

/** The shorter of two traces in the scenario itself: the one that was found, and the shortest one of a coarser model. */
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
      : [expandSubsteps(build, coarse.spec, shrinkSteps(context, coarse).violation.steps)]
  return [fine.violation.steps, ...others]
    .flatMap((steps) => reproduceIn(build, { spec, violation: { ...fine.violation, steps } }, {}) ?? [])
    .map((finding) => withoutNeedlessSteps(context, finding))
    .toSorted((a, b) => a.violation.length - b.violation.length)[0]
}

/** The same finding without the fixes that it does not need. */
export function dropNeedlessFixes(build: ClusterBuilder, finding: SearchFinding): SearchFinding {
  if (finding.spec.fixedBugs.length === 0) return finding
  const without = (best: SearchFinding, id: string): SearchFinding =>
    reproduceIn(build, best, { fixedBugs: best.spec.fixedBugs.filter((one) => one !== id) }) ?? best
  return reproduceIn(build, finding, { fixedBugs: [] }) ?? finding.spec.fixedBugs.reduce(without, finding)
}

/** Tries the other alternatives of each list, the smallest first. The steps may fit there, or a few runs may find other steps. */
function shrinkCluster(context: SearchContext, found: SearchFinding): SearchFinding {
  const { plan, build, shouldStop } = context
  const { variations, seed } = plan
  let best = found
  let searchesLeft: number = limits.clusters

  function search(spec: ClusterSpec): SearchFinding | undefined {
    if (searchesLeft === 0) return undefined
    searchesLeft -= 1
    const { model, properties } = requireCluster(build, spec)
    const judged = properties.filter(({ name }) => name === found.violation.property)
    const { violation } = sampleRuns(model, judged, { seed, runs: limits.runs, shouldStop })
    return violation && withoutNeedlessSteps(context, { spec, violation })
  }

  for (const [list, alternatives] of variations.entries()) {
    const { spec } = best
    const picks = spec.picks.length > 0 ? spec.picks : variations.map(() => 0)
    const size = measureCluster(plan, build, spec)
    const smaller = alternatives
      .map((_, index) => ({ ...spec, picks: picks.with(list, index) }))
      .map((other) => ({ other, size: shouldStop() ? size : measureCluster(plan, build, other) }))
      .filter((one) => one.size < size)
      .toSorted((a, b) => a.size - b.size)
    for (const { other } of smaller) {
      const moved = reproduceIn(build, best, other) ?? search(other)
      if (moved === undefined) continue
      best = moved
      break
    }
  }
  return best
}

/**
 * How many different steps the protocol has. That grows with the processes, the partitions and the detail. Of two such clusters,
 * the one with fewer settings is smaller.
 */
function measureCluster(plan: SearchPlan, build: ClusterBuilder, spec: ClusterSpec): number {
  const actions = build(spec)?.model.actions.filter(({ kind }) => kind === "protocol")
  const steps = actions?.reduce((sum, { choices }) => sum + choices.length, 0) ?? Number.POSITIVE_INFINITY
  return steps + listClusterSettings(plan, spec).length / 1_000
}

/** Shrinks the steps of a finding, and tries to prove that no trace is shorter. */
export function shrinkSteps({ build, shouldStop }: SearchContext, { spec, violation }: SearchFinding): SearchFinding {
  const { model, properties } = requireCluster(build, spec)
  const options = { how: "thorough", statesMax: limits.states, shouldStop } as const
  return { spec, violation: shorten(model, properties, violation, options) }
}
