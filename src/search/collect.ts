import { isNotice, type Watch } from "../engine/index.ts"
import { type DistinctStates, newDistinctStates } from "../engine/random/distinct-states.ts"
import type { BuiltCluster } from "./clusters/build.ts"
import type { JobOrder, JobResult } from "./job.ts"
import { countJobs } from "./jobs.ts"
import type { SearchPlan } from "./plan.ts"
import { addTallies, emptyTally, type SearchTally } from "./tally.ts"

/** A goal may be unreachable, so the search for it ends at this multiple of the planned runs. */
const goalRunsFactor = 3

export const statesSeenMax = 1_000_000

/** The results of a search so far. */
export class ResultCollector {
  tally: SearchTally = emptyTally
  readonly states: DistinctStates = newDistinctStates(statesSeenMax)
  readonly #plan: SearchPlan
  readonly #watch: Partial<Watch>

  constructor(plan: SearchPlan, watch: Partial<Watch>) {
    this.#plan = plan
    this.#watch = watch
  }

  /** Adds results up to the first violation. Shards that take turns are not in order, so all of them count. */
  add(results: Iterable<JobResult>): void {
    for (const result of results) {
      this.tally = addTallies(this.tally, result.tally)
      for (const hashes of result.states) this.states.addAll(hashes)
      const { runs, steps, depth, broken } = this.tally
      const distinct = this.states.count()
      this.#watch.onProgress?.({ runs, steps, depth, distinct, generated: runs + steps, frontier: 0 })
      if (broken !== null && !this.#plan.isEndless) return
    }
  }

  /** Adds runs while a goal of the scenario is missing. */
  reachGoals(own: BuiltCluster, work: (order: JobOrder) => JobResult, shouldStop: () => boolean): void {
    const goals = own.properties.filter((one) => one.kind === "sometimes" && !isNotice(one))
    const isOpen = (): boolean => this.tally.broken === null && goals.some(({ name }) => !this.tally.judged[name])
    const fixedBugs = this.#plan.knownDefects.map(({ id }) => id)
    const end = goalRunsFactor * this.#plan.runs
    for (let number = countJobs(this.#plan); this.tally.runs < end && isOpen() && !shouldStop(); number += 1)
      this.add([work({ number, fixedBugs })])
  }
}
