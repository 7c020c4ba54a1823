// Runs a fixed list of faults and requests with random timings of the protocol between them (generate/retime.ts), and
// checks each run. Shrinking uses it to test whether fewer events still cause a violation, and `check` to try other
// timings of a given trace.

import { withoutUnbudgetedActions } from "../budgets.ts"
import type { Model } from "../model.ts"
import type { Property } from "../property.ts"
import type { Progress, RunTally, Violation } from "../report.ts"
import { confirmRun } from "./check/confirm-run.ts"
import { RunHealing } from "./check/run-healing.ts"
import { newRunCounter } from "./count/run-counter.ts"
import { newChance, newSeededRandom } from "./generate/chance.ts"
import { type EventScript, retime, type Timing } from "./generate/retime.ts"
import { newRunSetup } from "./run-setup.ts"
import { estimateHealingSteps } from "./sample.ts"
import { plainWalks } from "./walk/choose-walk.ts"

/**
 * A timing after its check. `impossible` lists the steps of the script that were left out, `isWhole` says that the run got to the end
 * of the script, and `isSettled` that the protocol was at rest before each event. A violation with `unsettledAfter` may only have
 * needed more time to heal, which `retrace` decides.
 */
export interface CheckedTiming extends Pick<Timing<object>, "impossible" | "isWhole" | "isSettled"> {
  readonly violation: Violation | undefined
}

/** Tries timings of events in one model, checks them like any random run, and counts them. */
export interface Retimer {
  run(script: EventScript, seed: number): CheckedTiming
  progress(): Progress
  tally(): RunTally
}

export function newRetimer<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  statesSeenMax = 0,
): Retimer {
  const options = { strategy: "events", healingStepsMax: estimateHealingSteps(model) } as const
  const setup = newRunSetup(model, properties, options, plainWalks)
  const budgeted = withoutUnbudgetedActions(model)
  const watch = { shouldStop: () => false, onProgress() {}, statesSeenMax }
  const counter = newRunCounter(model, properties, watch)
  return {
    run(script, seed) {
      const chance = newChance(newSeededRandom(seed))
      // The argument is the length of the last run, which `plainWalks` ignores: it always returns the same plain walk.
      const walk = setup.walks.next(0)
      walk.begin()
      counter.onRun(walk)
      // Healing in a random order adds steps, which a run with a limit cannot spare.
      const healing = new RunHealing(setup, walk, script.stepsMax === undefined ? chance : undefined)
      const { steps, ...timing } = retime(budgeted, walk, script, chance, (step, stepsBefore) => {
        healing.take(step, stepsBefore)
        counter.onStep(walk.stepOf(step), walk)
      })
      if (walk.isBroken) return { ...timing, violation: confirmRun(setup, steps, { shortest: null }) }
      if (steps.length === script.stepsMax || setup.checker.endings.length === 0)
        return { ...timing, violation: undefined }
      // The callback would receive the steps of the healing, which are not needed here.
      const { run, healingSteps, checked } = healing.finish(steps, () => {})
      counter.onHealed(healingSteps, checked)
      return { ...timing, violation: run.violation }
    },
    progress: counter.progress,
    tally: () => counter.tally({ from: 0, to: counter.progress().runs }),
  }
}
