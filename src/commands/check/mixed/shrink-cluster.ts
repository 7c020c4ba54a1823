import { findSafetyViolation } from "../../../engine/first-unsafe.ts"
import { sampleRuns, shorten } from "../../../engine/index.ts"
import { newPropertyChecker } from "../../../engine/property-checker.ts"
import { replacedRules } from "../../../formats/spec/extension.ts"
import { type BlameContext, blame, reproduceIn, withoutNeedlessSteps } from "./blame.ts"
import { expandSubsteps, withPromptMessages } from "./coarser.ts"
import type { SearchPlan } from "./plan.ts"
import { shrinkByEvents } from "./shrink-long.ts"
import {
  budgetsIn,
  countSpentBudgets,
  listClusterSettings,
  type ScenarioVariation,
  type SearchFinding,
  type SearchSubject,
  type SubjectBuilder,
} from "./subjects.ts"
import type { NumberedFinding } from "./tally.ts"

/** What shrinking may cost: runs in each smaller cluster, smaller clusters to try, rounds of `shrinkByEvents`, and states for the steps. */
const limits = { runs: 24, clusters: 6, eventRounds: 2, states: 10_000 } as const

/**
 * Shrinks the cluster of a finding, and then its steps. Fewer faults and processes leave fewer states, so the steps then shrink
 * faster and further. The finding has all fixes, so that it cannot turn into a known bug on the way.
 */
export function shrinkFinding(plan: SearchPlan, blameContext: BlameContext, found: NumberedFinding): SearchFinding {
  const corrected = plan.knownDefects.map(({ id }) => id)
  const mayNeedKnownBug = found.trace !== undefined || replacedRules(plan.system).length > 0
  const fixed = mayNeedKnownBug ? reproduceIn(blameContext.subjects, found, { corrected }) : found
  if (fixed !== undefined) return shrinkWithAllFixes(plan, blameContext, fixed)
  // A stored trace is short already. Without all fixes, a shorter trace could show only a known bug, so it is blamed again.
  const shrunk = found.trace === undefined ? shrinkClusterAndSteps(plan, blameContext, found) : undefined
  return shrunk && blame(blameContext, shrunk).knownBug === undefined
    ? shrunk
    : dropNeedlessFixes(blameContext.subjects, found)
}

function shrinkWithAllFixes(plan: SearchPlan, blameContext: BlameContext, found: SearchFinding): SearchFinding {
  const shrunk = shrinkClusterAndSteps(plan, blameContext, found)
  const unsafe = findEarlierSafetyViolation(blameContext.subjects, shrunk, found.variation.corrected)
  return unsafe === undefined ? shrunk : shrinkClusterAndSteps(plan, blameContext, unsafe)
}

/** Shrinking checks one property. A shrunk run that does not heal may violate a graver one first. */
function findEarlierSafetyViolation(
  subjects: SubjectBuilder,
  shrunk: SearchFinding,
  corrected: readonly string[],
): SearchFinding | undefined {
  const finding = shrunk.violation.healing && reproduceIn(subjects, shrunk, { corrected })
  if (finding === undefined) return undefined
  const { model, properties } = subjects(finding.variation) as SearchSubject
  const { steps, healing = [] } = finding.violation
  const violation = findSafetyViolation(model, newPropertyChecker(properties), [...steps, ...healing])
  return violation && { ...finding, violation }
}

function shrinkClusterAndSteps(plan: SearchPlan, blameContext: BlameContext, found: SearchFinding): SearchFinding {
  const { subjects } = blameContext
  const { corrected } = found.variation
  const narrow = withOwnBudgets(subjects, withoutNeedlessSteps(blameContext, found, limits.states))
  const small = withOwnBudgets(subjects, shrinkCluster(plan, blameContext, narrow))
  const coarse = shrinkByEvents(plan, blameContext, withPromptMessages(plan, subjects, small), limits.eventRounds)
  // Without `vary`, a user expects a trace of the scenario as it is written.
  const home = (plan.variations.length === 0 && reproduceInScenario(blameContext, small, coarse)) || coarse
  const released = corrected.length === 0 ? undefined : reproduceIn(subjects, home, { corrected: [] })
  const shortest = released && shrinkSteps(blameContext, released)
  if (shortest !== undefined && reproduceIn(subjects, shortest, { corrected }) !== undefined) return shortest
  return dropNeedlessFixes(subjects, shrinkSteps(blameContext, home))
}

/** The same finding with only the budgets that its steps spend. */
export function withOwnBudgets(subjects: SubjectBuilder, finding: SearchFinding): SearchFinding {
  const subject = subjects(finding.variation)
  if (subject === undefined) return finding
  const spent = countSpentBudgets(subject.model, finding.violation.steps)
  const budgets = Object.keys(budgetsIn(subject.config))
    .map((name) => [name, spent.get(name) ?? 0] as const)
    .filter(([, times]) => times > 0)
  return reproduceIn(subjects, finding, { budgets: Object.fromEntries(budgets) }) ?? finding
}

/** The shorter of two traces in the scenario itself: the one that was found, and the shortest one of a coarser model. */
function reproduceInScenario(
  blameContext: BlameContext,
  fine: SearchFinding,
  coarse: SearchFinding,
): SearchFinding | undefined {
  const { subjects } = blameContext
  const variation = { drawn: [], corrected: fine.variation.corrected }
  const others =
    coarse === fine && coarse.variation.settings === undefined
      ? []
      : [expandSubsteps(subjects, shrinkSteps(blameContext, coarse))]
  return [fine.violation.steps, ...others]
    .flatMap((steps) => reproduceIn(subjects, { variation, violation: { ...fine.violation, steps } }, {}) ?? [])
    .map((finding) => withoutNeedlessSteps(blameContext, finding))
    .toSorted((a, b) => a.violation.length - b.violation.length)[0]
}

/** The same finding without the fixes that it does not need. */
export function dropNeedlessFixes(subjects: SubjectBuilder, finding: SearchFinding): SearchFinding {
  if (finding.variation.corrected.length === 0) return finding
  const without = (best: SearchFinding, id: string): SearchFinding =>
    reproduceIn(subjects, best, { corrected: best.variation.corrected.filter((one) => one !== id) }) ?? best
  return reproduceIn(subjects, finding, { corrected: [] }) ?? finding.variation.corrected.reduce(without, finding)
}

/** Tries the other alternatives of each list, the smallest first. The steps may fit there, or a few runs may find other steps. */
function shrinkCluster(plan: SearchPlan, blameContext: BlameContext, found: SearchFinding): SearchFinding {
  const { variations, seed } = plan
  const { subjects, shouldStop } = blameContext
  let best = found
  let searchesLeft: number = limits.clusters

  function search(variation: ScenarioVariation): SearchFinding | undefined {
    if (searchesLeft === 0) return undefined
    searchesLeft -= 1
    const { model, properties } = subjects(variation) as SearchSubject
    const judged = properties.filter(({ name }) => name === found.violation.property)
    const { violation } = sampleRuns(model, judged, { seed, from: 0, to: limits.runs, strategy: "events", shouldStop })
    return violation && withoutNeedlessSteps(blameContext, { variation, violation })
  }

  for (const [list, alternatives] of variations.entries()) {
    const { variation } = best
    const drawn = variation.drawn.length > 0 ? variation.drawn : variations.map(() => 0)
    const size = measureCluster(plan, subjects, variation)
    const smaller = alternatives
      .map((_, index) => ({ ...variation, drawn: drawn.with(list, index) }))
      .map((other) => ({ other, size: shouldStop() ? size : measureCluster(plan, subjects, other) }))
      .filter((one) => one.size < size)
      .toSorted((a, b) => a.size - b.size)
    for (const { other } of smaller) {
      const moved = reproduceIn(subjects, best, other) ?? search(other)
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
function measureCluster(plan: SearchPlan, subjects: SubjectBuilder, variation: ScenarioVariation): number {
  const actions = subjects(variation)?.model.actions.filter(({ kind }) => kind === "protocol")
  const steps = actions?.reduce((sum, { choices }) => sum + choices.length, 0) ?? Number.POSITIVE_INFINITY
  return steps + listClusterSettings(plan, variation).length / 1_000
}

/** Shrinks the steps of a finding, and tries to prove that no trace is shorter. */
export function shrinkSteps(
  { subjects, shouldStop }: BlameContext,
  { variation, violation }: SearchFinding,
): SearchFinding {
  const { model, properties } = subjects(variation) as SearchSubject
  const options = { how: "thorough", statesMax: limits.states, shouldStop } as const
  return { variation, violation: shorten(model, properties, violation, options) }
}
