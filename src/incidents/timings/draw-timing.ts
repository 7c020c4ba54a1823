// Generates a random timing of an incident: for each event, the pauses that are cut short and the step that is delayed.

import type { Chance } from "../../engine/index.ts"
import type { Pace } from "../protocol/pace.ts"
import type { Timing } from "../run/timing.ts"

/** A timing picks one value of each list, so that some timings are close to the settled run, and others far from it. */
const ranges = {
  /** The share of the pauses that are cut short, and the share of the events that delay a step. */
  haste: [0, 0.15, 0.4, 0.4, 0.8],
  delays: [0, 0, 0.3, 0.6],
  /** Many races need the next event within a few steps. */
  fewSteps: [0, 0, 1, 2, 3, 5, 8],
  pausesOfDelay: [1, 1, 2, 3, 5],
} as const

/** `lengths` are the numbers of steps that the events have in the settled run. */
export function drawTiming(lengths: readonly number[], chance: Chance): Timing {
  const haste = chance.pick(ranges.haste)
  const delays = chance.pick(ranges.delays)
  const drawPace = (length: number): Pace => {
    const drawStep = (): number => (chance.happens(0.5) ? chance.pick(ranges.fewSteps) : chance.below(length + 1))
    return {
      seed: chance.below(2 ** 31),
      within: chance.happens(haste) ? drawStep() : undefined,
      after: chance.happens(haste) ? drawStep() : undefined,
      delay: chance.happens(delays) ? { step: drawStep(), pauses: chance.pick(ranges.pausesOfDelay) } : undefined,
    }
  }
  return new Map(lengths.map((length, index) => [index, drawPace(length)]))
}
