// Divides the jobs of a search among threads, and puts their results back in order.
//
// It creates each job once, after its round has learned exactly the results that the job needs, and it yields the results
// in the order of their jobs. So the number of threads changes no result (invariants 2 and 3 of `search.ts`).
// The calling thread never waits. If it has nothing else to do, it repeats the job whose result is due.

import { cached } from "../support/collections.ts"
import { invariant } from "../support/errors.ts"
import type { SearchContext } from "./context.ts"
import { type Job, type JobResult, runJob } from "./job.ts"
import { type JobRange, jobsInRound, nextJob } from "./schedule.ts"

/** Other threads that do jobs. */
export interface JobPool {
  /** Whether another thread can take a job now. The counts are of jobs. */
  isFree(jobs: { readonly made: number; readonly left: number }): boolean
  give(job: Job): void
  /** A result that has arrived. */
  receive(): JobResult | undefined
}

/** Creates the jobs of one round. */
export interface Round {
  /** A job needs the results of its round's jobs below the returned number. */
  needsJobsBelow(number: number): number
  learn(result: JobResult): void
  createJob(number: number): Job
}

interface OpenRound extends Round {
  /** The numbers of the next job to create, and of the next result to learn. */
  created: number
  learned: number
  readonly unfinished: Map<number, Job>
  readonly results: Map<number, JobResult>
}

/** The rounds that threads may work on at once. Their results wait in memory. */
const openRoundsMax = 16

export function newDispatcher(
  context: SearchContext,
  newRound: (context: SearchContext, first: number) => Round,
  pool?: JobPool,
  doJob = runJob,
): (range: JobRange) => Iterable<JobResult> {
  /** By the number of their first job. */
  const rounds = new Map<number, OpenRound>()
  let firstViolation = Number.POSITIVE_INFINITY

  /** Yields the results of a range in order, up to the first violation. It also does the earlier jobs that they need. */
  function* run(range: JobRange): Iterable<JobResult> {
    // `due` is the number of the job whose result must be yielded next.
    let due = range.from
    for (let made = 0; due < range.to && due <= firstViolation;) {
      const result = roundOf(due).results.get(due)
      if (result !== undefined) {
        yield result
        made += 1
        if ((due + 1) % jobsInRound === 0) rounds.delete(firstOfRound(due))
        due = nextJob(range, due)
      } else if (context.shouldStop()) {
        // A stopped search does not wait for the result that is due, but keeps the later ones that have arrived.
        for (const { results } of rounds.values()) yield* [...results.values()].filter(({ number }) => number > due)
        return
      } else work({ ...range, from: due }, made)
    }
  }

  /** Feeds the other threads, does one job, and collects what has arrived. */
  function work(rest: JobRange, made: number): void {
    // If no new job can be created, this thread repeats the oldest unfinished one, which another thread is working on.
    const [overdue] = roundOf(rest.from).unfinished.values()
    const own = createJob(rest) ?? overdue
    invariant(own, "a result that is due has a job")
    while (pool?.isFree({ made, left: rest.to - rest.from })) {
      const job = createJob(rest)
      if (job === undefined) break
      pool.give(job)
    }
    for (let result: JobResult | undefined = doJob(context, own); result !== undefined; result = pool?.receive()) {
      const round = rounds.get(firstOfRound(result.number))
      // A repeated job returns two results, and the second is ignored.
      if (!round?.unfinished.delete(result.number)) continue
      round.results.set(result.number, result)
      if (result.tally.finding !== null) firstViolation = Math.min(firstViolation, result.number)
    }
  }

  /** Creates the next job of the first round that has the results for it. Undefined if no round has a job ready. */
  function createJob({ from, to, skippedJobs = 0 }: JobRange): Job | undefined {
    for (let ahead = 0; ahead < openRoundsMax; ahead += 1) {
      const first = firstOfRound(from) + ahead * (jobsInRound + skippedJobs)
      const end = Math.min(first + jobsInRound, to, firstViolation)
      const round = roundOf(first)
      const { results } = round
      // A shard may begin within a round. It does the earlier jobs that its own jobs learn from, and skips the rest.
      // The largest job number stands for any later job, because no job needs more results than that one would.
      if (round.created < from && round.created >= round.needsJobsBelow(Number.MAX_SAFE_INTEGER)) round.created = from
      const needed = round.needsJobsBelow(round.created)
      for (; round.learned < needed && results.has(round.learned); round.learned += 1) {
        const result = results.get(round.learned) as JobResult
        round.learn(result)
        // Coverage is large, and nothing else reads it.
        results.set(round.learned, { ...result, coverage: [] })
      }
      if (round.learned < needed || round.created >= end) continue
      invariant(round.learned === needed, "a round has learned exactly the results that its next job needs")
      const job = round.createJob(round.created)
      invariant(!round.unfinished.has(job.number) && !results.has(job.number), "each job is created once")
      round.unfinished.set(job.number, job)
      round.created += 1
      return job
    }
    return undefined
  }

  function roundOf(number: number): OpenRound {
    const first = firstOfRound(number)
    return cached(rounds, first, () => ({
      ...newRound(context, first),
      created: first,
      learned: first,
      unfinished: new Map(),
      results: new Map(),
    }))
  }

  return run
}

const firstOfRound = (number: number): number => number - (number % jobsInRound)
