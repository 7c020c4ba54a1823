import type { Action } from "../../model.ts"
import { drawSalt, mixHash } from "./by-name.ts"
import { drawActiveActions, drawPhases, drawWeights } from "./phases.ts"
import { newNoteTried, type OnTried, type RandomSource, type StepPicker } from "./picker.ts"

/** Waiting times with an exponential distribution, by so many random bits. A table is quicker than a logarithm. */
const waitBits = 12
const waits = Float32Array.from({ length: 2 ** waitBits }, (_, bits) => -Math.log((bits + 0.5) / 2 ** waitBits))

/**
 * Swarm testing (Groce et al., 2012): each run switches off some faults and some workload, and draws a speed for each action.
 * Faults come in bursts. An action is drawn by weight, and then one of its possible choices. So an action with many choices
 * is no more likely than one with few, and most guards need not run.
 *
 * To draw by weight, each action gets a random waiting time divided by its weight, and the first possible one wins. An action
 * that is not possible thus has no effect on the others.
 */
export function swarm<S>(actions: readonly Action<S>[], random: RandomSource, onTried: OnTried<S>): StepPicker {
  const on = drawActiveActions(actions, random)
  const { quiet, burst } = drawWeights(on, random)
  const hashes = on.map(({ hash }) => hash)
  const times = on.map(() => Number.POSITIVE_INFINITY)
  const noteTried = newNoteTried(actions, onTried)
  const isInBurst = drawPhases(random)

  return (possible) => {
    const weights = isInBurst() ? burst : quiet
    const salt = drawSalt(random)
    for (let index = 0; index < times.length; index += 1) {
      const wait = waits[mixHash(salt, hashes[index] as number) >>> (32 - waitBits)] as number
      times[index] = wait / (weights[index] as number)
    }
    for (let left = times.length; left > 0; left -= 1) {
      const index = indexOfLeast(times)
      const { number } = on[index] as (typeof on)[number]
      const many = possible.many(number)
      noteTried(number, many)
      if (many > 0) return possible.one(number, random.nextInt(0, many - 1))
      times[index] = Number.POSITIVE_INFINITY
    }
    return undefined
  }
}

function indexOfLeast(times: readonly number[]): number {
  let first = 0
  let least = Number.POSITIVE_INFINITY
  for (let index = 0; index < times.length; index += 1) {
    const time = times[index] as number
    if (time >= least) continue
    first = index
    least = time
  }
  return first
}
