// The first thread's side of random runs on several threads. Runs are numbered. This thread offers ranges of numbers on
// the board, a small piece of shared memory (run-board.ts). Any thread claims a block of them there, makes those runs,
// and returns their tally. The tallies are counted in the order of the runs, so the report is the same as with one
// thread.

import type { RunRange, RunTally } from "../../report.ts"
import type { RunCounter } from "../count/run-counter.ts"
import type { TallySource } from "../count/tally.ts"
import type { RunSetup } from "../run-setup.ts"
import { newBlockMaker, type RunJob } from "./run-blocks.ts"
import { RunBoard } from "./run-board.ts"

/** The threads of random runs. The engine starts none itself, because only the caller knows how to build the model in each. */
export interface RunCrew {
  /**
   * How many threads should work, the calling one included. Called before each run, until it returns more than 1. `made` starts
   * from 0 again after a violation was shrunk.
   */
  threads(runs: { readonly made: number; readonly left: number }): number
  /** Starts the other threads. Each must call `joinRuns` with the same model, the same properties and this job. */
  start(job: RunJob): void
  /** A tally that another thread has sent, if there is one. It must not wait. */
  receive(): RunTally | undefined
}

/** What `explore` uses to get the results of all threads. */
export interface SharedRuns {
  /** Returns the tally of the first runs of a range, or undefined if the caller must make the first run itself. */
  readonly source: TallySource
  /** Lets `joinRuns` return in the other threads. */
  end(): void
}

/** States in a block: enough to make its message cheap, and so few that all threads end at about the same time. */
const blockStates = 2_000
/** Blocks for each thread that may be ahead of the first run that is not counted. This limits memory. */
const blocksAhead = 8

/**
 * Gives out blocks of runs, and returns their tallies in order. The first thread never waits. While a tally is missing, it makes a
 * later block, and if there is none, the missing runs. So a thread that is slow, hangs or dies costs only time.
 */
export function shareRuns<S extends object>(
  pool: RunCrew,
  setup: RunSetup<S>,
  counter: RunCounter<S>,
  { seed, statesSeenMax }: Pick<RunJob, "seed" | "statesSeenMax">,
): SharedRuns {
  const { depth, strategy, healEvery, healingStepsMax } = setup
  const board = new RunBoard()
  const options = { depth, strategy, healEvery, healingStepsMax }
  const job: RunJob = { memory: board.memory, seed, statesSeenMax, options }
  /** The tallies that are not counted yet, by the number of their first run. */
  const ready = new Map<number, RunTally>()
  const makeBlock = newBlockMaker(setup, job, counter.watch, (tally) => ready.set(tally.from, tally))
  let threads = 1
  /** Set once a block in this thread was stopped, or the model threw in it. This thread then claims no more blocks. */
  let hasFailed = false

  /**
   * Lets the threads claim the next runs of a range. Returns true if no thread had claimed its first run, which is then
   * reserved for the caller. `isFull` tells the threads that the limit on distinct states was reached, so their tallies
   * need no more state hashes.
   */
  function offer({ from, to }: RunRange): boolean {
    const { runs, generated, distinct } = counter.progress()
    // `generated / runs` is the average number of states in a run so far.
    const size = runs === 0 ? 1 : Math.min(runs, Math.ceil((blockStates * runs) / generated))
    const limit = Math.min(to, from + size * threads * blocksAhead)
    return board.offer({ from, to: limit, size, isFull: distinct >= statesSeenMax })
  }

  /** The tally that has a run, if it has arrived. Drops the tallies before it. */
  function tallyWith(number: number): RunTally | undefined {
    for (let tally = pool.receive(); tally !== undefined; tally = pool.receive()) ready.set(tally.from, tally)
    for (const tally of ready.values()) {
      if (tally.to <= number) ready.delete(tally.from)
      else if (tally.from <= number) return tally
    }
    return undefined
  }

  function source(range: RunRange, made: number): RunTally | undefined {
    if (threads <= 1) {
      threads = pool.threads({ made, left: range.to - range.from })
      if (threads <= 1) return undefined
      pool.start(job)
    }
    if (offer(range)) return undefined
    for (;;) {
      const tally = tallyWith(range.from)
      // A tally cannot be divided, so one that begins before the range or ends after it is of no use.
      if (tally !== undefined) return tally.from === range.from && tally.to <= range.to ? tally : undefined
      const block = hasFailed ? undefined : board.claim()
      if (block === undefined) return undefined
      hasFailed = !makeBlock(block)
    }
  }

  return { source, end: () => board.end() }
}
