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

/** The first thread's side of runs on several threads. */
export interface SharedRuns {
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
  const ready = new Map<number, RunTally>()
  const makeBlock = newBlockMaker(setup, job, counter.watch, (tally) => ready.set(tally.from, tally))
  let threads = 1
  let hasFailed = false

  function offer({ from, to }: RunRange): boolean {
    const { runs, generated, distinct } = counter.progress()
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
      if (tally !== undefined) return tally.from === range.from && tally.to <= range.to ? tally : undefined
      const block = hasFailed ? undefined : board.claim()
      if (block === undefined) return undefined
      hasFailed = !makeBlock(block)
    }
  }

  return { source, end: () => board.end() }
}
