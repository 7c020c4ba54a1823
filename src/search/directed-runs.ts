import type { Chance, Step } from "../engine/index.ts"
import { startsFromAll } from "../formats/spec/property-names.ts"
import { invariant } from "../support/errors.ts"
import type { BudgetCounts } from "./clusters/budgets.ts"
import { type ClusterBuilder, type ClusterSpec, countSpentBudgets } from "./clusters/build.ts"
import type { DifferingRun } from "./compare-rules.ts"
import type { RunAllotment } from "./guidance.ts"
import { drawMoreBudgets, type RunBatch, usualDepth } from "./parts.ts"
import type { SearchPlan } from "./plan.ts"

/** The runs of a task share a model and a prefix. With fewer, building models would take most of the time. */
const runsInTask = 6

/** The probability that a task uses each tactic. */
const shares = {
  /** Begin with no known bug fixed, since a fix may mask what a changed rule breaks. Such tasks take twice as long. */
  unfixed: 0.2,
  /** Continue with races instead of events. Both find about as many bugs per second. */
  races: 0.35,
  /** Prefer the faults and requests that led to the difference. */
  favouring: 0.5,
  /** Allow few other faults, since some properties are checked only then. */
  narrowed: 0.3,
  /** Allow more faults, if the run had few. A stored trace leaves none unspent. */
  widened: 0.7,
} as const

/** A prefix may end so many steps before the difference, to vary how it comes about, or after it, to let it take effect. */
const cutRange = { before: 8, after: 30 } as const

/** Draws the tasks that continue a run from its difference. `corrected` are the known bugs that their job fixes. */
export function* drawDirectedRuns(
  plan: SearchPlan,
  build: ClusterBuilder,
  { from, runs }: RunAllotment,
  fixedBugs: readonly string[],
  chance: Chance,
): Iterable<RunBatch> {
  const tasks = runs / runsInTask
  // Random rounding keeps the average number of runs.
  const count = chance.happens(tasks % 1) ? Math.ceil(tasks) : Math.floor(tasks)
  for (let left = count; left > 0; left -= 1) {
    const cluster = build(from.spec, true)
    invariant(cluster, "a run has settings that fit together")
    const prefix = drawPrefix(from, chance)
    const leading = from.steps.slice(0, Math.max(from.length, prefix.length))
    const spent = Object.fromEntries(countSpentBudgets(cluster.model, leading))
    const budgets = drawBudgets(plan, from.spec, spent, chance)
    const spec: ClusterSpec = {
      ...from.spec,
      ...(budgets && { budgets }),
      fixedBugs: chance.happens(shares.unfixed) ? [] : [...new Set([...from.spec.fixedBugs, ...fixedBugs])],
    }
    const favoured = chance.happens(shares.favouring) ? Object.keys(spent) : []
    const part = plan.system.quorum?.(cluster.config)?.actions
    yield {
      spec: build(spec, true) === undefined ? from.spec : spec,
      strategy: chance.happens(shares.races) ? "races" : "events",
      runs: runsInTask,
      depth: plan.depth ?? prefix.length + usualDepth,
      seed: chance.below(2 ** 31),
      focus: { prefix, favoured, ...(part?.includes(leading.at(-1)?.action ?? "") && { part }) },
    }
  }
}

/** An empty prefix keeps only the cluster and the fault types in which the rule matters. */
function drawPrefix({ steps, length }: DifferingRun, chance: Chance): readonly Step[] {
  const before = Math.max(0, length - 1 - chance.below(cutRange.before))
  const after = length + chance.below(cutRange.after)
  return steps.slice(0, chance.pick([0, before, length, length, length, after]))
}

function drawBudgets(
  plan: SearchPlan,
  { budgets }: ClusterSpec,
  spent: BudgetCounts,
  chance: Chance,
): BudgetCounts | undefined {
  if (startsFromAll(plan.propertyNames) && chance.happens(shares.narrowed)) return drawMoreBudgets(plan, spent, chance)
  return budgets && chance.happens(shares.widened) ? drawMoreBudgets(plan, budgets, chance) : budgets
}
