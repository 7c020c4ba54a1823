import { firstUnsafe } from "../../../engine/first-unsafe.ts"
import { sample, shorten } from "../../../engine/index.ts"
import { newJudge } from "../../../engine/judge.ts"
import { replacedRules } from "../../../formats/spec/extension.ts"
import { blame, type Judging, movedTo, withoutNeedlessSteps } from "./blame.ts"
import { finerSteps, withPromptMessages } from "./coarser.ts"
import type { Plan } from "./plan.ts"
import { byEvents } from "./shrink-long.ts"
import { budgetsIn, clusterOf, type Finding, type Subject, type Subjects, spentIn, type Variation } from "./subjects.ts"
import type { NumberedFinding } from "./tally.ts"

/** What shrinking may cost: runs in each smaller cluster, smaller clusters to try, rounds of `byEvents`, and states for the steps. */
const limits = { runs: 24, clusters: 6, eventRounds: 2, states: 10_000 } as const

/**
 * Shrinks the cluster of a finding, and then its steps. Fewer faults and processes leave fewer states, so the steps then shrink
 * faster and further. The finding has all fixes, so that it cannot turn into a known bug on the way.
 */
export function shrinkFinding(plan: Plan, judging: Judging, found: NumberedFinding): Finding {
  const corrected = plan.knownDefects.map(({ id }) => id)
  const mayNeedKnownBug = found.trace !== undefined || replacedRules(plan.system).length > 0
  const fixed = mayNeedKnownBug ? movedTo(judging.subjects, found, { corrected }) : found
  if (fixed !== undefined) return shrinkWithAllFixes(plan, judging, fixed)
  // A stored trace is short already. Without all fixes, a shorter trace could show only a known bug, so it is blamed again.
  const shrunk = found.trace === undefined ? shrinkClusterAndSteps(plan, judging, found) : undefined
  return shrunk && blame(judging, shrunk).defect === undefined ? shrunk : withFewCorrections(judging.subjects, found)
}

function shrinkWithAllFixes(plan: Plan, judging: Judging, found: Finding): Finding {
  const shrunk = shrinkClusterAndSteps(plan, judging, found)
  const unsafe = unsafeOnTheWay(judging.subjects, shrunk, found.variation.corrected)
  return unsafe === undefined ? shrunk : shrinkClusterAndSteps(plan, judging, unsafe)
}

/** Shrinking checks one property. A shrunk run that does not heal may violate a graver one first. */
function unsafeOnTheWay(subjects: Subjects, shrunk: Finding, corrected: readonly string[]): Finding | undefined {
  const finding = shrunk.violation.healing && movedTo(subjects, shrunk, { corrected })
  if (finding === undefined) return undefined
  const { model, properties } = subjects(finding.variation) as Subject
  const { steps, healing = [] } = finding.violation
  const violation = firstUnsafe(model, newJudge(properties), [...steps, ...healing])
  return violation && { ...finding, violation }
}

function shrinkClusterAndSteps(plan: Plan, judging: Judging, found: Finding): Finding {
  const { subjects } = judging
  const { corrected } = found.variation
  const narrow = withOwnBudgets(subjects, withoutNeedlessSteps(judging, found, limits.states))
  const small = withOwnBudgets(subjects, inSmallerCluster(plan, judging, narrow))
  const coarse = byEvents(plan, judging, withPromptMessages(plan, subjects, small), limits.eventRounds)
  // Without `vary`, a user expects a trace of the scenario as it is written.
  const home = (plan.variations.length === 0 && inWholeScenario(judging, small, coarse)) || coarse
  const released = corrected.length === 0 ? undefined : movedTo(subjects, home, { corrected: [] })
  const shortest = released && thoroughly(judging, released)
  if (shortest !== undefined && movedTo(subjects, shortest, { corrected }) !== undefined) return shortest
  return withFewCorrections(subjects, thoroughly(judging, home))
}

/** The same finding with only the budgets that its steps spend. */
export function withOwnBudgets(subjects: Subjects, finding: Finding): Finding {
  const subject = subjects(finding.variation)
  if (subject === undefined) return finding
  const spent = spentIn(subject.model, finding.violation.steps)
  const budgets = Object.keys(budgetsIn(subject.config))
    .map((name) => [name, spent.get(name) ?? 0] as const)
    .filter(([, times]) => times > 0)
  return movedTo(subjects, finding, { budgets: Object.fromEntries(budgets) }) ?? finding
}

/** The shorter of two traces in the scenario itself: the one that was found, and the shortest one of a coarser model. */
function inWholeScenario(judging: Judging, fine: Finding, coarse: Finding): Finding | undefined {
  const { subjects } = judging
  const variation = { drawn: [], corrected: fine.variation.corrected }
  const others =
    coarse === fine && coarse.variation.settings === undefined
      ? []
      : [finerSteps(subjects, thoroughly(judging, coarse))]
  return [fine.violation.steps, ...others]
    .flatMap((steps) => movedTo(subjects, { variation, violation: { ...fine.violation, steps } }, {}) ?? [])
    .map((finding) => withoutNeedlessSteps(judging, finding))
    .toSorted((a, b) => a.violation.length - b.violation.length)[0]
}

/** The same finding without the fixes that it does not need. */
export function withFewCorrections(subjects: Subjects, finding: Finding): Finding {
  if (finding.variation.corrected.length === 0) return finding
  const without = (best: Finding, id: string): Finding =>
    movedTo(subjects, best, { corrected: best.variation.corrected.filter((one) => one !== id) }) ?? best
  return movedTo(subjects, finding, { corrected: [] }) ?? finding.variation.corrected.reduce(without, finding)
}

/** Tries the other alternatives of each list, the smallest first. The steps may fit there, or a few runs may find other steps. */
function inSmallerCluster(plan: Plan, judging: Judging, found: Finding): Finding {
  const { variations, seed } = plan
  const { subjects, shouldStop } = judging
  let best = found
  let searchesLeft: number = limits.clusters

  function search(variation: Variation): Finding | undefined {
    if (searchesLeft === 0) return undefined
    searchesLeft -= 1
    const { model, properties } = subjects(variation) as Subject
    const judged = properties.filter(({ name }) => name === found.violation.property)
    const { violation } = sample(model, judged, { seed, from: 0, to: limits.runs, strategy: "events", shouldStop })
    return violation && withoutNeedlessSteps(judging, { variation, violation })
  }

  for (const [list, alternatives] of variations.entries()) {
    const { variation } = best
    const drawn = variation.drawn.length > 0 ? variation.drawn : variations.map(() => 0)
    const size = sizeOf(plan, subjects, variation)
    const smaller = alternatives
      .map((_, index) => ({ ...variation, drawn: drawn.with(list, index) }))
      .map((other) => ({ other, size: shouldStop() ? size : sizeOf(plan, subjects, other) }))
      .filter((one) => one.size < size)
      .toSorted((a, b) => a.size - b.size)
    for (const { other } of smaller) {
      const moved = movedTo(subjects, best, other) ?? search(other)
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
function sizeOf(plan: Plan, subjects: Subjects, variation: Variation): number {
  const actions = subjects(variation)?.model.actions.filter(({ kind }) => kind === "protocol")
  const steps = actions?.reduce((sum, { choices }) => sum + choices.length, 0) ?? Number.POSITIVE_INFINITY
  return steps + clusterOf(plan, variation).length / 1_000
}

/** Shrinks the steps of a finding, and tries to prove that no trace is shorter. */
export function thoroughly({ subjects, shouldStop }: Judging, { variation, violation }: Finding): Finding {
  const { model, properties } = subjects(variation) as Subject
  const options = { how: "thorough", statesMax: limits.states, shouldStop } as const
  return { variation, violation: shorten(model, properties, violation, options) }
}
