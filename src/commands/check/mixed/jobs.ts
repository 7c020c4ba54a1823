import fc from "fast-check"
import { xorshift128plus } from "pure-rand/generator/xorshift128plus"
import { bitsOf, type Chance, chanceOf, type Focus, type Strategy } from "../../../engine/index.ts"
import { alternativesAt, newSpecialBudgets } from "./draw-cluster.ts"
import { fewerFaults } from "./few-faults.ts"
import type { Plan } from "./plan.ts"
import type { Subjects, Variation } from "./subjects.ts"
import { type Cell, newSweep, type Sweep } from "./sweep.ts"

/** A few random runs in one variation. */
export interface Runs {
  readonly variation: Variation
  readonly strategy: Strategy
  readonly runs: number
  readonly depth: number
  readonly seed: number
  readonly focus?: Focus
}

/** A part of a job. */
export type Task = Runs | Cell

/** A model takes as long to build as two runs. More runs in each would leave fewer variations. */
const runsInJob = 12
/** One job in so many runs the scenario's own cluster, with every message in an order of its own. */
const ownEvery = { withVary: 41, without: 3 } as const
/** One job in so many is a cell of the sweep. That gives the sweep about a third of the time. */
const cellEvery = 20
/** One job in so many also searches a cell of the quorum's sweep. */
const quorumCellEvery = 30
/** The limits of the search of the scenario itself. With `vary` its own cluster is large, and the sweep makes better use of the time. */
const ownSearch = {
  withVary: { evaluationsMax: 5_000, statesMax: 1_000 },
  without: { evaluationsMax: 25_000, statesMax: 100_000 },
} as const
/** Draws after which a job takes the scenario's own cluster, because no alternatives fitted together. */
const drawsMax = 20

/** The number of jobs of a search. */
export function jobCount({ runs, isEndless }: Plan): number {
  const ofRuns = Math.ceil(runs / runsInJob)
  return isEndless ? Number.POSITIVE_INFINITY : ofRuns + Math.floor(ofRuns / (cellEvery - 1))
}

/** Returns the tasks of a job by its number. They depend on the plan alone. */
export function newJobs(
  plan: Plan,
  subjects: Subjects,
): (number: number, corrected: readonly string[]) => readonly Task[] {
  const sweeps: Partial<Record<Cell["of"], Sweep>> = {}
  const specialBudgets = newSpecialBudgets(plan, subjects)
  const variety = plan.variations.length > 0 ? "withVary" : "without"
  const jobs = jobCount(plan)
  // A user who asks for a few runs gets no exhaustive search.
  const ownSearchAt = plan.insistsOnGoals ? Math.min(cellEvery - 2, jobs - 1) : cellEvery - 2

  function drawRuns(
    number: number,
    chance: Chance,
    corrected: readonly string[],
  ): Pick<Runs, "variation" | "strategy" | "focus"> {
    const strategy = number % 2 === 0 ? "events" : "races"
    for (let draw = 0; draw < drawsMax; draw += 1) {
      const variation = { drawn: alternativesAt(plan, draw === 0 ? number : chance.below(1_000_000)), corrected }
      const subject = subjects(variation, true)
      if (subject === undefined) continue
      const part = strategy === "races" ? plan.system.quorum?.(subject.config)?.actions : undefined
      if (part !== undefined && chance.happens(0.8)) return { variation, strategy, focus: { part } }
      const mayNarrow = plan.propertyNames === null && plan.goal === undefined && strategy === "events"
      const budgets = mayNarrow && chance.happens(0.35) ? fewerFaults(plan.system, subject, chance) : undefined
      return {
        variation: { ...variation, ...(budgets && { budgets }) },
        strategy,
        focus: { favoured: specialBudgets(subject) },
      }
    }
    return { variation: { drawn: [], corrected }, strategy }
  }

  function cellsOf(of: "faults" | "quorum", number: number, corrected: readonly string[]): readonly Cell[] {
    sweeps[of] ??= newSweep(plan, subjects, of)
    const cell = sweeps[of].cellAt(number, corrected)
    return cell && subjects(cell.variation) ? [cell] : []
  }

  return (number, corrected) => {
    const seed = bitsOf(bitsOf(plan.seed, 1), number)
    const variation = { drawn: [], corrected }
    const own = { variation, strategy: "swarm", depth: plan.depth ?? 150, seed } as const
    // Jobs beyond the end look for the goals that the others have missed.
    if (number >= jobs) return [{ ...own, runs: runsInJob }]
    const cellsBefore = Math.floor(number / cellEvery)
    if (number % cellEvery === cellEvery - 1) return cellsOf("faults", cellsBefore, corrected)
    const runs = plan.isEndless ? runsInJob : Math.min(runsInJob, plan.runs - (number - cellsBefore) * runsInJob)
    const chance = chanceOf(new fc.Random(xorshift128plus(~seed)))
    const isOwn = number % ownEvery[variety] === 0
    return [
      isOwn ? { ...own, runs } : { ...drawRuns(number, chance, corrected), runs, depth: plan.depth ?? 400, seed },
      ...(number === ownSearchAt ? [{ of: "scenario", number: 0, variation, ...ownSearch[variety] } as const] : []),
      ...(number % quorumCellEvery === cellEvery
        ? cellsOf("quorum", Math.floor(number / quorumCellEvery), corrected)
        : []),
    ]
  }
}
