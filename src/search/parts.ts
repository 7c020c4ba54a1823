import * as fc from "fast-check"
import { xorshift128plus } from "pure-rand/generator/xorshift128plus"
import { type Chance, mixHash, newChance, type RunFocus, type Strategy } from "../engine/index.ts"
import { startsFromAll } from "../formats/spec/property-names.ts"
import { type BudgetCounts, drawFewerFaults } from "./clusters/budgets.ts"
import { budgetsIn, type ClusterBuilder, type ClusterSpec } from "./clusters/build.ts"
import { newSpecialBudgets, pickAlternatives } from "./clusters/pick.ts"
import { type BoundedSearch, newSweep, type Sweep } from "./exhaustive/sweep.ts"
import type { SearchPlan } from "./plan.ts"
import type { FittedTraces } from "./traces/fit.ts"

/** A few random runs in one cluster. */
export interface RunBatch {
  readonly spec: ClusterSpec
  readonly strategy: Strategy
  readonly runs: number
  readonly depth: number
  readonly seed: number
  readonly focus?: RunFocus
}

/** The ways of searching that share the time of a check. */
export const partNames = ["events", "races", "fromTraces", "own", "sweep", "quorumSweep"] as const

export type SearchPartName = (typeof partNames)[number]

/** Returns a piece of work of one part, by its number. It is empty where the scenario does not allow that piece. */
export type SearchPart = (
  number: number,
  runs: number,
  fixedBugs: readonly string[],
) => readonly (RunBatch | BoundedSearch)[]

type RunParameters = Pick<RunBatch, "spec" | "strategy" | "focus">
type Draw = (number: number, chance: Chance, fixedBugs: readonly string[]) => RunParameters | undefined

/** Draws after which a job takes the scenario's own cluster, because no alternatives fitted together. */
const drawsMax = 20

/** States in a run of events or races at most. Nearly all end sooner. */
export const usualDepth = 400

/** States in a swarm run at most. Such a run has no event count that would end it sooner. */
const swarmDepth = 150

const probabilities = {
  /** Races run only the quorum's actions, so that their steps go into elections. */
  quorumOnly: 0.8,
  /** A job allows few faults, because some properties are checked only then. */
  fewFaults: 0.35,
  /** A budget that a trace spends is raised, so that the same fault can happen again. */
  raiseBudget: 0.7,
  /** Another budget is added. This is multiplied by its size, because larger budgets matter more. */
  addBudget: 1 / 16,
} as const

export const newSeededChance = (seed: number): Chance => newChance(new fc.Random(xorshift128plus(seed)))

/** Raises most of the given budgets to the scenario's, and adds a few others. */
export function drawMoreBudgets({ config }: SearchPlan, budgets: BudgetCounts, chance: Chance): BudgetCounts {
  const more = Object.entries(budgetsIn(config)).filter(([name, times]) =>
    chance.happens(name in budgets ? probabilities.raiseBudget : times * probabilities.addBudget),
  )
  return { ...budgets, ...Object.fromEntries(more) }
}

export function newParts(
  plan: SearchPlan,
  build: ClusterBuilder,
  corpus: FittedTraces,
): Readonly<Record<SearchPartName, SearchPart>> {
  const specialBudgets = newSpecialBudgets(plan, build)

  const inSomeCluster =
    (strategy: Strategy): Draw =>
    (number, chance, fixedBugs) => {
      for (let draw = 0; draw < drawsMax; draw += 1) {
        const spec = { picks: pickAlternatives(plan, draw === 0 ? number : chance.below(1_000_000)), fixedBugs }
        const cluster = build(spec, true)
        if (cluster === undefined) continue
        const part = strategy === "races" ? plan.system.quorum?.(cluster.config)?.actions : undefined
        if (part !== undefined && chance.happens(probabilities.quorumOnly)) return { spec, strategy, focus: { part } }
        const mayNarrow = startsFromAll(plan.propertyNames) && plan.goal === undefined && strategy === "events"
        const budgets =
          mayNarrow && chance.happens(probabilities.fewFaults)
            ? drawFewerFaults(plan.system, cluster, chance)
            : undefined
        return {
          spec: { ...spec, ...(budgets && { budgets }) },
          strategy,
          focus: { favoured: specialBudgets(cluster) },
        }
      }
      return { spec: { picks: [], fixedBugs }, strategy }
    }

  // A trace keeps most of its own faults and gets a few others. Known bugs are fixed, since many traces lead straight to one.
  const fromTrace: Draw = (_number, chance) => {
    const names = corpus.names()
    const fitted = names.length === 0 ? undefined : corpus.fitted(chance.pick(names))
    if (fitted === undefined) return undefined
    const favoured = Object.keys(fitted.spec.budgets ?? {})
    const spec = {
      ...fitted.spec,
      budgets: drawMoreBudgets(plan, fitted.spec.budgets ?? {}, chance),
      fixedBugs: plan.knownDefects.map(({ id }) => id),
    }
    return build(spec, true) === undefined
      ? undefined
      : { spec, strategy: "events", focus: { favoured, opening: fitted.trace.steps } }
  }

  const runsOf =
    (draw: Draw, depth = usualDepth): SearchPart =>
    (number, runs, fixedBugs) => {
      const seed = mixHash(mixHash(plan.seed, 1), number)
      const chance = newSeededChance(~seed)
      const picks = draw(number, chance, fixedBugs)
      return picks === undefined ? [] : [{ ...picks, runs, depth: plan.depth ?? depth, seed }]
    }

  function cellsOf(of: "faults" | "quorum"): SearchPart {
    let sweep: Sweep | undefined
    return (number, _, fixedBugs) => {
      sweep ??= newSweep(plan, build, of)
      const bounded = sweep.searchAt(number, fixedBugs)
      return bounded && build(bounded.spec) ? [bounded] : []
    }
  }

  return {
    events: runsOf(inSomeCluster("events")),
    races: runsOf(inSomeCluster("races")),
    fromTraces: runsOf(fromTrace),
    own: runsOf((_number, _chance, fixedBugs) => ({ spec: { picks: [], fixedBugs }, strategy: "swarm" }), swarmDepth),
    sweep: cellsOf("faults"),
    quorumSweep: cellsOf("quorum"),
  }
}
