// The worker's side of random runs on several threads. A worker claims a block of run numbers (run-board.ts), makes
// those runs, and sends back only their counts. shared-runs.ts is the first thread's side.

import { isOutOfMemory } from "../../../support/errors.ts"
import type { Model } from "../../model.ts"
import type { Property } from "../../property.ts"
import type { RunRange, RunTally } from "../../report.ts"
import { newRunCounter } from "../count/run-counter.ts"
import { generateRun } from "../draw-run.ts"
import { newRunSeeds } from "../run-seeds.ts"
import { newRunSetup, type RunOptions, type RunSetup } from "../run-setup.ts"
import { RunBoard } from "./run-board.ts"

/** Everything that another thread needs for random runs, except the model and its properties. It can be posted to a thread. */
export interface RunJob {
  readonly memory: SharedArrayBuffer
  readonly seed: number
  readonly statesSeenMax: number
  readonly options: RunOptions
}

/** Makes runs for an `explore` in another thread, and sends their tallies. Blocks until that thread needs no more. */
export function joinRuns<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  job: RunJob,
  send: (tally: RunTally) => void,
): void {
  const board = new RunBoard(job.memory)
  const makeBlock = newBlockMaker(newRunSetup(model, properties, job.options), job, () => board.isOver, send)
  let range = board.awaitClaim()
  while (range !== undefined && makeBlock(range)) range = board.awaitClaim()
}

/**
 * Returns a function that makes a block of runs, and sends a tally after each violation and at the end. It returns false if the block
 * was stopped, or if the model threw. The first thread then makes these runs itself, in their turn. So an error ends the check only if
 * a check with one thread would also have come to that run.
 */
export function newBlockMaker<S extends object>(
  setup: RunSetup<S>,
  { memory, seed, statesSeenMax }: RunJob,
  shouldStop: () => boolean,
  send: (tally: RunTally) => void,
): (range: RunRange) => boolean {
  const board = new RunBoard(memory)
  const seeds = newRunSeeds(seed)

  function tallyOf({ from, to }: RunRange): RunTally | undefined {
    const watch = { shouldStop, onProgress: () => {}, statesSeenMax: board.isFull ? 0 : statesSeenMax }
    const counter = newRunCounter(setup.model, setup.properties, watch)
    try {
      for (let number = from; number < to; number += 1) {
        const { violation } = generateRun(setup, seeds(number), counter)
        if (counter.isStopped()) return undefined
        if (violation !== undefined) return counter.tally({ from, to: number + 1 }, violation.property)
      }
    } catch (error) {
      if (isOutOfMemory(error)) throw error
      return undefined
    }
    return counter.tally({ from, to })
  }

  return ({ from, to }) => {
    for (let next = from; next < to;) {
      const tally = tallyOf({ from: next, to })
      if (tally === undefined) return false
      send(tally)
      next = tally.to
    }
    return true
  }
}
