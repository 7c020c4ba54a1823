import { withoutUnbudgetedActions } from "../budgets.ts"
import type { Model } from "../model.ts"
import type { Property } from "../property.ts"
import type { RunRange, RunTally, Violation } from "../report.ts"
import { plainWalks, walkChooserOf } from "./choose-walk.ts"
import { generateRun } from "./draw-run.ts"
import type { RunFocus } from "./event-kinds.ts"
import type { RunPath } from "./path.ts"
import { retrace } from "./retrace.ts"
import { newRunCounter } from "./run-counter.ts"
import { newRunSeeds } from "./run-seeds.ts"
import { newRunSetup, type RunOptions } from "./run-setup.ts"

export interface SampleOptions extends Pick<RunOptions, "strategy" | "depth">, RunRange {
  readonly seed: number
  readonly shouldStop: () => boolean
  /** Whether many more runs of this model will follow, so that it pays to remember what its code does. */
  readonly isFrequent?: boolean
  readonly focus?: RunFocus
  /** Receives each run with its states. */
  readonly onRun?: ((path: RunPath<object>) => void) | undefined
}

/** Some runs up to the first violation, which is not shrunk. */
export interface RunSample {
  readonly tally: RunTally
  readonly violation?: Violation
}

/** Added to one healing step per protocol choice, because some steps must run several times. */
const spareHealingSteps = 200

/** Steps of healing that are enough for a model that comes to rest. One that does not would cost thousands in each run. */
export const estimateHealingSteps = <S extends object>(model: Model<S>): number =>
  withoutUnbudgetedActions(model).actions.reduce(
    (sum, { kind, choices }) => sum + (kind === "protocol" ? choices.length : 0),
    spareHealingSteps,
  )

/** Makes a few random runs, for a search that tries many models. */
export function sampleRuns<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  { seed, from, to, shouldStop, isFrequent = false, focus = {}, onRun, ...options }: SampleOptions,
): RunSample {
  const brief = { ...options, healingStepsMax: estimateHealingSteps(model) }
  const setup = { ...newRunSetup(model, properties, brief, isFrequent ? walkChooserOf : plainWalks), focus }
  const watch = { shouldStop, onProgress: () => {}, statesSeenMax: Number.POSITIVE_INFINITY }
  const counter = newRunCounter(model, properties, watch)
  const seeds = newRunSeeds(seed)
  let number = from
  while (number < to && !counter.watch()) {
    const path: RunPath<S> = { steps: [], states: [] }
    const drawn = generateRun(setup, seeds(number), counter, onRun && path).violation
    number += 1
    onRun?.(path)
    const violation = drawn?.unsettledAfter === undefined ? drawn : retrace(model, properties, drawn)
    if (violation !== undefined) return { tally: counter.tally({ from, to: number }, violation.property), violation }
  }
  return { tally: counter.tally({ from, to: number }) }
}
