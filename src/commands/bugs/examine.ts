// Reproduces one bug of the catalogue for `quorate bugs ID`. It searches the bug's scenario exhaustively with the rule
// that has the bug (`before`) and with its fix (`after`), and measures how many random runs find it. The bug's entry
// gives the expected `length` of a shortest trace, and the most `runs` to try for one seed.
import {
  type ExhaustiveReport,
  exhaustive,
  explore,
  type Verdict,
  type Violation,
  type Watch,
} from "../../engine/index.ts"
import type { Bug } from "../../formats/spec/bugs.ts"
import type { System } from "../../formats/spec/system.ts"
import { type BugScenario, type BugScenarioPair, buildScenarioPair } from "./pair.ts"

/** The results of searching for a bug with and without its rule, and in random runs. */
export interface BugFigures {
  readonly id: string
  readonly system: Bug["system"]
  readonly property: string
  /** With the rule that has the bug. `shortest`: no shorter trace exists. */
  readonly before: { readonly verdict: Verdict; readonly length: number | null; readonly shortest: boolean }
  /** With the current rule, within the same bounds. The depth is in states, the initial one included. */
  readonly after: { readonly verdict: Verdict; readonly depth: number; readonly distinct: number }
  readonly random: {
    /** The median of the random runs needed to find it, over ten seeds; null if most of them do not find it. */
    readonly medianRuns: number | null
    /** The seed that finds it first; null if none does. */
    readonly quickest: RunsOfSeed | null
  }
}

/** The random runs that it takes to find a bug with a seed. */
export interface RunsOfSeed {
  readonly seed: number
  readonly runs: number
}

/** The figures, with the scenarios and the search that they come from. */
export interface ExaminedBug {
  readonly bug: Bug
  readonly pair: BugScenarioPair
  readonly figures: BugFigures
  readonly found: { readonly report: ExhaustiveReport; readonly violation: Violation } | null
}

/** The searches for a bug, in their order: with its rule, without it, and in random runs. */
export type BugSearch = "before" | "after" | "random"

interface BugWatch extends Partial<Watch> {
  /** Called before each search. */
  readonly onSearch?: (search: BugSearch) => void
}

/** How much deeper than the bug the scenario with the current rule is searched. */
const depthFactor = 1.5
const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] as const
/** States of a random run at most. */
const runDepth = 80

/** Searches for a bug with and without its rule, and in random runs. */
export function examineBug(
  bug: Bug,
  systems: readonly System[],
  { onSearch, ...watch }: BugWatch = {},
  inRandomRuns = measureOverTenSeeds,
): ExaminedBug {
  const pair = buildScenarioPair(bug, systems)
  onSearch?.("before")
  const before = search(pair.before, Number.POSITIVE_INFINITY, watch)
  const { violation } = before
  const length = violation?.length ?? null
  onSearch?.("after")
  const after = search(pair.after, Math.ceil(depthFactor * ((length ?? bug.length) + 1)), watch)
  onSearch?.("random")
  const random = inRandomRuns(pair.before, bug, watch)
  return {
    bug,
    pair,
    figures: {
      id: bug.id,
      system: bug.system,
      property: bug.property,
      before: { verdict: before.verdict, length, shortest: violation?.shortest === true },
      after: { verdict: after.verdict, depth: after.depth, distinct: after.states.distinct },
      random,
    },
    found: violation === undefined ? null : { report: before, violation },
  }
}

/** Whether the bug was found by a shortest trace of the expected length, and not with the current rule. */
export const isAsExpected = ({ length: expected }: Bug, { before, after }: BugFigures): boolean =>
  before.verdict === "violated" &&
  before.shortest &&
  before.length === expected &&
  (after.verdict === "holds" || after.verdict === "holds-to-bound")

const search = ({ model, property }: BugScenario, depth: number, watch: Partial<Watch>): ExhaustiveReport =>
  exhaustive(model, [property], { ...watch, depth })

/**
 * The random runs that it takes to violate the property, over ten seeds. A seed is given up as soon as it needs more runs than half
 * of the others, since it cannot move the median then. If half of the seeds find nothing, there is no median.
 */
function measureOverTenSeeds(side: BugScenario, bug: Bug, watch: Partial<Watch>): BugFigures["random"] {
  const middle = seeds.length / 2
  const found: RunsOfSeed[] = []
  let failed = 0
  for (const seed of seeds) {
    const runsMax = found[middle]?.runs ?? bug.runs
    const one = countRunsToViolation(side, bug, { seed, runs: runsMax }, watch)
    if (one !== null) found.push(one)
    else if (runsMax === bug.runs) failed += 1
    if (failed === middle) break
    found.sort((a, b) => a.runs - b.runs)
  }
  const low = found[middle - 1]
  const high = found[middle]
  const isKnown = failed < middle && low !== undefined && high !== undefined
  return { medianRuns: isKnown ? (low.runs + high.runs) / 2 : null, quickest: found[0] ?? null }
}

/** The random runs that a seed needs to violate the property, or null if that takes more than the given ones. */
export function countRunsToViolation(
  { model, property }: BugScenario,
  { strategy }: Pick<Bug, "strategy">,
  { seed, runs }: RunsOfSeed,
  watch: Partial<Watch> = {},
): RunsOfSeed | null {
  // Only the number of runs matters, so a violation is not shrunk. Every run heals, so that each can find a stall.
  const least = { healEvery: 1, extraRuns: 0, shrinkStatesMax: 0, certifyStatesMax: 0 }
  const report = explore(model, [property], { ...watch, ...least, depth: runDepth, strategy, runs, seed })
  return report.violation === undefined ? null : { seed, runs: report.runs }
}
