import type { DifferingRun } from "./compare-rules.ts"
import type { JobOrder, JobResult } from "./job.ts"
import { type JobList, openingJobs } from "./job-list.ts"

/** Other threads that do jobs. The search never waits for them, and does a job itself if its result is late. */
export interface JobPool {
  /** Whether another thread can take a job now. The counts are of jobs. */
  isFree(jobs: { readonly made: number; readonly left: number }): boolean
  give(order: JobOrder): void
  /** A result that has arrived. */
  receive(): JobResult | undefined
}

/** Jobs that may begin beyond the first unfinished one. */
const aheadMax = 512

/** Does the jobs of a list up to the first violation of no known bug, and yields the results of its own ones in order. */
export function* runJobs(
  work: (order: JobOrder) => JobResult,
  list: JobList,
  shouldStop: () => boolean,
  pool?: JobPool,
): Iterable<JobResult> {
  const done = new Map<number, JobResult>()
  const firstHitIn = new Map<string, number>()
  const kept: (readonly DifferingRun[])[] = []
  let begun = 0
  let made = 0
  let lastNumber = Number.POSITIVE_INFINITY
  const isWanted = (position: number): boolean => position < list.length && list.numberAt(position) <= lastNumber
  const mayBegin = (): boolean => isWanted(begun) && begun < made + aheadMax && list.needs(list.numberAt(begun)) <= made

  function orderAt(position: number): JobOrder {
    const number = list.numberAt(position)
    return { number, fixedBugs: list.fixedIn(number, firstHitIn), guidance: list.guidanceIn(number, kept) }
  }

  function note(result: JobResult): void {
    const { number, tally } = result
    if (number >= list.numberAt(made) && !done.has(number)) done.set(number, result)
    if (tally.broken !== null) lastNumber = Math.min(lastNumber, number)
  }

  while (isWanted(made) && !shouldStop()) {
    while (mayBegin() && pool?.isFree({ made, left: list.length - made })) {
      pool.give(orderAt(begun))
      begun += 1
    }
    if (mayBegin()) {
      note(work(orderAt(begun)))
      begun += 1
    } else {
      // Repeat the oldest unfinished job instead of waiting for its thread.
      note(work(orderAt(made)))
    }
    for (let result = pool?.receive(); result !== undefined; result = pool?.receive()) note(result)
    for (let result = done.get(list.numberAt(made)); result && isWanted(made); result = done.get(list.numberAt(made))) {
      for (const id of Object.keys(result.tally.met)) if (!firstHitIn.has(id)) firstHitIn.set(id, result.number)
      if (made < openingJobs) kept.push(result.kept ?? [])
      done.delete(result.number)
      made += 1
      if (list.isOwn(result.number)) yield result
    }
  }
  // The search was stopped. What the threads have finished beyond a gap still counts.
  if (isWanted(made)) yield* [...done.values()].filter(({ number }) => list.isOwn(number))
}
