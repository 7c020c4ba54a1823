import { mixHash } from "../engine/index.ts"
import { replacedRules } from "../formats/spec/extension.ts"
import type { BuiltCluster, ClusterBuilder } from "./clusters/build.ts"
import { newSpecialBudgets } from "./clusters/pick.ts"
import type { BoundedSearch } from "./exhaustive/sweep.ts"
import { newParts, type RunBatch, usualDepth } from "./parts.ts"
import type { SearchPlan } from "./plan.ts"
import { newFittedTraces, type ReplayTask } from "./traces/fit.ts"

/** A piece of a job. */
export type JobTask = RunBatch | BoundedSearch | ReplayTask

/** Returns the tasks of a job by its number. They depend on the plan alone. */
export type JobTasks = (number: number, fixedBugs: readonly string[]) => readonly JobTask[]

/** A model takes as long to build as two runs. More runs in each would leave fewer clusters. */
export const runsInJob = 12
/** One job in so many runs the scenario's own cluster, with every message in an order of its own. */
const ownEvery = { withVary: 41, without: 3 } as const
/** One job in so many is a search of the sweep. In the small clusters of `vary`, runs find more bugs per second (BENCHMARKS.md). */
const cellEvery = { withVary: 60, without: 20 } as const
/** The first exhaustive searches come after the runs of about so many jobs, which find the shallow bugs sooner. */
const firstSearches = 20
/** One job in so many also searches a search of the quorum's sweep. */
const quorumCellEvery = 30
/** The limits of the search of the scenario itself. With `vary` its own cluster is large, and the sweep makes better use of the time. */
const ownSearch = {
  withVary: { evaluationsMax: 5_000, statesMax: 1_000 },
  without: { evaluationsMax: 25_000, statesMax: 100_000 },
} as const
/** One job in so many starts its runs from a stored trace, which reaches states that are rare in random runs. */
const fromTraceEvery = 3

/** The stored traces are divided among so many jobs, from the first on. */
const replayingJobs = 16

const varietyOf = ({ variations }: SearchPlan): "withVary" | "without" =>
  variations.length > 0 ? "withVary" : "without"

/** The first searches have the most frequent faults, and find bugs such as `missed-epoch` and `torn-transaction` sooner than runs do. */
const earlyCells = 13

/** The number of searches among so many jobs, from the first on. `gap` is 1 if only the jobs with runs are counted. */
function countCells(plan: SearchPlan, jobs: number, gap = 0): number {
  const early = Math.min(jobs, earlyCells * (firstSearches - gap))
  return Math.floor(early / (firstSearches - gap)) + Math.floor((jobs - early) / (cellEvery[varietyOf(plan)] - gap))
}

/** The number of jobs of a search. */
export function countJobs(plan: SearchPlan): number {
  const { runs, isEndless } = plan
  const ofRuns = Math.ceil(runs / runsInJob)
  return isEndless ? Number.POSITIVE_INFINITY : ofRuns + countCells(plan, ofRuns, 1)
}

/** The cluster sizes that share the runs of one job of the size survey. */
const sizesInJob = 4

/**
 * A user's rule may apply to one cluster size only, which the weighted draws could miss. So the first jobs try each alternative of the
 * first list of `vary`. Empty for all other jobs.
 */
function surveySizes(
  plan: SearchPlan,
  build: ClusterBuilder,
  number: number,
  fixedBugs: readonly string[],
): readonly RunBatch[] {
  if (replacedRules(plan.system).length === 0) return []
  const [sizes = []] = plan.variations
  const variations = [...sizes.keys()]
    .slice(number * sizesInJob, (number + 1) * sizesInJob)
    .map((size) => ({ picks: plan.variations.map((_, list) => (list === 0 ? size : 0)), fixedBugs }))
    .filter((spec) => build(spec, true) !== undefined)
  const specialBudgets = newSpecialBudgets(plan, build)
  return variations.map((spec, index) => ({
    spec,
    strategy: "events",
    runs: runsInJob / variations.length,
    depth: plan.depth ?? usualDepth,
    seed: mixHash(mixHash(plan.seed, 5), number * sizesInJob + index),
    focus: { favoured: specialBudgets(build(spec, true) as BuiltCluster) },
  }))
}

export function newJobs(plan: SearchPlan, build: ClusterBuilder): JobTasks {
  const corpus = newFittedTraces(plan)
  const parts = newParts(plan, build, corpus)
  const variety = varietyOf(plan)
  const jobs = countJobs(plan)
  // A user who asks for a few runs gets no exhaustive search.
  const ownSearchAt = plan.insistsOnGoals ? Math.min(firstSearches - 2, jobs - 1) : firstSearches - 2

  const replaysIn = (number: number): readonly ReplayTask[] =>
    corpus
      .names()
      .filter((_, index) => index % Math.min(replayingJobs, jobs) === number)
      .map((name) => corpus.fitted(name) ?? { skipped: name })

  return (number, fixedBugs) => {
    // Jobs beyond the end look for the goals that the others have missed. Some need the scenario's large cluster, and some a race.
    if (number >= jobs) return parts[number % 2 === 0 ? "own" : "races"](number, runsInJob, fixedBugs)
    const cellsBefore = countCells(plan, number)
    if (countCells(plan, number + 1) > cellsBefore) return parts.sweep(cellsBefore, 0, fixedBugs)
    const runs = plan.isEndless ? runsInJob : Math.min(runsInJob, plan.runs - (number - cellsBefore) * runsInJob)
    const survey = runs === runsInJob ? surveySizes(plan, build, number, fixedBugs) : []
    const strategy = number % 2 === 0 ? "events" : "races"
    const part = number % ownEvery[variety] === 0 ? "own" : strategy
    const fromTrace =
      variety === "withVary" && part !== "own" && (number + 1) % fromTraceEvery === 0
        ? parts.fromTraces(number, runs, fixedBugs)
        : []
    const spec = { picks: [], fixedBugs }
    return [
      ...([survey, fromTrace].find((tasks) => tasks.length > 0) ?? parts[part](number, runs, fixedBugs)),
      ...replaysIn(number),
      ...(number === ownSearchAt ? [{ of: "scenario", number: 0, spec, ...ownSearch[variety] } as const] : []),
      ...(number % quorumCellEvery === firstSearches
        ? parts.quorumSweep(Math.floor(number / quorumCellEvery), 0, fixedBugs)
        : []),
    ]
  }
}
