// Shrinks a timing towards the settled run, so that a report shows only the departures from it that matter.

import { dropChunks } from "../../support/drop-chunks.ts"
import type { Pace } from "../protocol/pace.ts"
import type { Timing } from "../run/timing.ts"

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
