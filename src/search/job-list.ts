import type { Shard } from "../engine/index.ts"
import { listChangedRules } from "./changed-rules.ts"
import type { DifferingRun } from "./compare-rules.ts"
import { drawGuidance, type JobGuidance } from "./guidance.ts"
import { countJobs } from "./jobs.ts"
import type { SearchPlan } from "./plan.ts"

/** The jobs that a search or one of its shards does, and the known bugs that each fixes from its start. */
export interface JobList {
  readonly length: number
  numberAt(position: number): number
  /** False for a job that belongs to another shard. */
  isOwn(number: number): boolean
  /** A job needs the results of so many jobs, from the first on. */
  needs(number: number): number
  /** `metIn` has the number of the job that first hit a bug. */
  fixedIn(number: number, firstHitIn: ReadonlyMap<string, number>): readonly string[]
  /** `kept` has the differing runs of each job, from the first on. Undefined where the search is not directed. */
  guidanceIn(number: number, kept: readonly (readonly DifferingRun[])[]): JobGuidance | undefined
}

/** The first jobs learn which known bugs are frequent, and where changed rules matter. Every shard does them, to learn the same. */
export const openingJobs = 40

/**
 * To hit a known bug costs as much as dozens of runs. So a job fixes those that the first three quarters of the jobs before it
 * have met, up to the end of the opening. Later, half of the jobs correct them all. Thus no job depends on its neighbours, and threads
 * and shards change no result.
 */
export function createJobList(plan: SearchPlan, { index, count }: Shard = { index: 1, count: 1 }): JobList {
  const jobs = countJobs(plan)
  const ids = plan.knownDefects.map(({ id }) => id)
  // A search without an end cannot be cut into ranges, so its shards take turns.
  const stride = plan.isEndless ? count : 1
  const from = plan.isEndless ? index - 1 : Math.floor((jobs * (index - 1)) / count)
  const to = plan.isEndless ? jobs : Math.floor((jobs * index) / count)
  const isDirected = listChangedRules(plan).length > 0 && plan.goal === undefined
  const opening = ids.length === 0 && !isDirected ? 0 : Math.min(openingJobs, to)
  const next = from + stride * Math.ceil(Math.max(0, opening - from) / stride)
  const needs = (number: number): number => Math.min(opening, Math.floor((3 * number) / 4))
  return {
    length: opening + Math.ceil((to - next) / stride),
    numberAt: (position) => (position < opening ? position : next + (position - opening) * stride),
    isOwn: (number) => number >= from && (number - from) % stride === 0,
    needs,
    guidanceIn: (number, kept) => (isDirected ? drawGuidance(plan, number, kept.slice(0, needs(number))) : undefined),
    fixedIn: (number, firstHitIn) =>
      number >= 2 * openingJobs && number % 4 < 2
        ? ids
        : ids.filter((id) => (firstHitIn.get(id) ?? number) < needs(number)),
  }
}
