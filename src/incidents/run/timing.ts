// Other timings of the same events. A timing is plain data, so it gives the same run again, and shrinks towards the
// settled run.

import type { Chance } from "../../engine/index.ts"
import { dropChunks } from "../../support/drop-chunks.ts"

/** How one event departs from the settled run. With any pace, its messages and timeouts come in a random order. */
export interface Pace {
  readonly seed: number
  /**
   * The steps that pass within the event: for a client's request, or between a crash and its restart. By default all.
   */
  readonly within?: number | undefined
  /** The steps that pass before the next event. By default all. */
  readonly after?: number | undefined
  /** Holds back the step with this number and others like it, for so many pauses between events. */
  readonly delay?: { readonly step: number; readonly pauses: number } | undefined
}

/** The paces by the index of their event. Every other event settles. */
export type Timing = ReadonlyMap<number, Pace>

export const settledTiming: Timing = new Map()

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

/** A timing that still `fails`, and in which as many events as possible settle. */
export function shrinkTiming(timing: Timing, fails: (timing: Timing) => boolean, shouldStop: () => boolean): Timing {
  let best = timing
  const tryOut = (candidate: Timing): void => {
    if (!shouldStop() && fails(candidate)) best = candidate
  }
  const settleEvents = (): void => {
    for (const { kept } of dropChunks(() => [...best])) tryOut(new Map(kept))
  }
  settleEvents()
  for (const index of best.keys())
    for (const simplify of simplifications) {
      const pace = best.get(index) as Pace
      const simpler = simplify(pace)
      if (rate(simpler) < rate(pace)) tryOut(new Map(best).set(index, simpler))
    }
  settleEvents()
  return best
}

const simplifications: readonly ((pace: Pace) => Pace)[] = [
  ({ seed }) => ({ seed }),
  ({ seed }) => ({ seed, after: 0 }),
  (pace) => ({ ...pace, delay: undefined }),
  (pace) => ({ ...pace, within: undefined }),
  (pace) => ({ ...pace, after: undefined }),
  (pace) => ({ ...pace, within: 0 }),
  (pace) => ({ ...pace, after: 0 }),
]

/**
 * How hard a pace is to understand. An event that comes at once is easier than one that comes after some steps, or a
 * delay.
 */
const rate = ({ within, after, delay }: Pace): number =>
  [within, after].reduce<number>((sum, steps) => sum + (steps === undefined ? 0 : steps === 0 ? 1 : 2), delay ? 3 : 0)
