import { mixHash } from "../engine/index.ts"
import type { ModelDifference } from "../engine/random/differences.ts"
import type { DifferingRun } from "./compare-rules.ts"
import { newSeededChance } from "./parts.ts"
import type { SearchPlan } from "./plan.ts"

/** Directed runs for each usual run, on average: from a job's own differences, and from those of the opening. */
interface Effort {
  readonly own: number
  readonly inherited: number
}

/** What a job learns from the opening jobs about the changed rules. */
export interface JobGuidance {
  /** The differences of each of those jobs. */
  readonly opening: readonly (readonly ModelDifference[])[]
  /** One of their runs, to continue. */
  readonly inherited: DifferingRun | undefined
  readonly effort: Effort
}

/** A run to continue, and how many directed runs it gets on average. */
export interface RunAllotment {
  readonly from: DifferingRun
  readonly runs: number
}

/** Most harmful rules fail in the first jobs. After them, a search that has an end saves effort, so that a pass comes soon. */
const fullEffortJobs = 20
const fullEffort: Effort = { own: 1, inherited: 1 }
const laterEffort: Effort = { own: 0.25, inherited: 0.125 }
/** A difference gets at most so many runs for each usual run, which keeps a job within a few seconds. */
const effortMax = 10
/** A difference after so many steps has half the weight of one at the start. Long prefixes cost more, and have spent the budgets. */
const halvingLength = 25

/** `kept` has the differing runs of the jobs that this one may depend on. */
export function drawGuidance(
  { seed, isEndless }: SearchPlan,
  number: number,
  kept: readonly (readonly DifferingRun[])[],
): JobGuidance {
  const weigh = newWeigher(kept)
  const candidates = kept.flat().map((run, hash) => ({ run, hash }))
  const [picks] = newSeededChance(mixHash(mixHash(seed, 3), number)).shuffled(candidates, ({ run }) => weigh(run))
  return {
    opening: kept.map((runs) => runs.map(({ signature, length }) => ({ signature, length }))),
    inherited: picks?.run,
    effort: isEndless || number < fullEffortJobs ? fullEffort : laterEffort,
  }
}

/** Gives runs to a job's best difference, by how it compares with those of the opening. `runs` counts the job's usual runs. */
export function allotRuns(
  { opening, inherited, effort }: JobGuidance,
  kept: readonly DifferingRun[],
  runs: number,
): readonly RunAllotment[] {
  const ofOpening = inherited === undefined ? [] : [{ from: inherited, runs: runs * effort.inherited }]
  const jobs = [...opening, kept]
  const weigh = newWeigher(jobs)
  const [best] = kept.toSorted((a, b) => weigh(b) - weigh(a))
  if (best === undefined) return ofOpening
  const average = jobs.reduce((sum, job) => sum + Math.max(0, ...job.map(weigh)), 0) / jobs.length
  return [{ from: best, runs: runs * Math.min(effortMax, (effort.own * weigh(best)) / average) }, ...ofOpening]
}

/** A difference weighs more if few jobs have seen its signature, and if it comes early in its run. */
function newWeigher(jobs: readonly (readonly ModelDifference[])[]): (difference: ModelDifference) => number {
  const counts = new Map<string, number>()
  for (const { signature } of jobs.flat()) counts.set(signature, (counts.get(signature) ?? 0) + 1)
  return ({ signature, length }) => 1 / (counts.get(signature) ?? 1) / (1 + (length / halvingLength) ** 2)
}
