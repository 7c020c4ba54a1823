import { hasEvents } from "../../strategies.ts"
import { type Chance, newChance, newSeededRandom } from "./chance.ts"
import type { RandomSource } from "./picker.ts"
import type { RunPlan } from "./run-plan.ts"

/** How a run ends if it violates nothing before. */
export interface RunEnding {
  readonly stepsMax: number
  /** Whether the faults then stop, so that `afterHealing` can be checked. */
  readonly heals: boolean
  /** Set if the healing begins in a random order. */
  readonly healingOrder?: Chance
}

/**
 * One random number, `lot`, decides whether a run is healed, and is also the seed for the order of that healing. There
 * are so many such seeds.
 */
const healingSeeds = 2 ** 16

export function drawRunEnding<S extends object>(
  { checker, depth, healEvery, strategy }: RunPlan<S>,
  random: RandomSource,
): RunEnding {
  const stepsMax = depth - 1
  const lot = checker.endings.length > 0 ? random.nextInt(0, healEvery * healingSeeds - 1) : undefined
  if (lot === undefined || lot % healEvery !== 0) return { stepsMax, heals: false }
  if (hasEvents(strategy)) return { stepsMax, heals: true, healingOrder: newChance(newSeededRandom(lot)) }
  // The other strategies take all steps in a random order already. They stop anywhere, because later steps often repair by chance what
  // could not have healed on its own.
  return { stepsMax: random.nextInt(0, stepsMax), heals: true }
}
