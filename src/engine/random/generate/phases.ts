// The random parameters of one run under the strategies `swarm` and `priorities`: which faults and requests are
// switched on, how fast each action is, and when faults come in a burst.

import type { Action, ActionKind } from "../../model.ts"
import { drawSalt, type NamedAction, namedActions, numberBelow } from "./by-name.ts"
import type { RandomSource } from "./picker.ts"

type Weights = Readonly<Record<ActionKind, number>>

/** How likely each kind of action is in a calm phase, and in a burst of faults. */
const kinds = {
  quiet: { protocol: 8, workload: 4, healing: 4, fault: 1 },
  burst: { protocol: 4, workload: 2, healing: 1, fault: 8 },
} as const satisfies Record<string, Weights>
const quietSteps = [4, 24] as const
const burstSteps = [1, 6] as const
/** An action's weight is multiplied by one of these for a whole run, so that in some runs a part of the system is slow. */
const speeds = [1, 1, 3, 9] as const

/** The actions that are switched on in a run. Some faults and workload are off, in some runs many. */
export function drawActiveActions<S>(actions: readonly Action<S>[], random: RandomSource): readonly NamedAction[] {
  // A fault is off with a probability of 0, 1/4, 1/2 or 3/4, and a request with half of that.
  const offInTwelve = random.nextInt(0, 3) * 3
  const salt = drawSalt(random)
  return namedActions(actions).filter(
    (one) => !isFromOutside(one) || numberBelow(one.kind === "fault" ? 12 : 24, salt, one) >= offInTwelve,
  )
}

export const isFromOutside = ({ kind }: NamedAction): boolean => kind === "fault" || kind === "workload"

/** The weights of some actions in calm phases and in bursts, each with a speed of its own. */
export function drawWeights(
  actions: readonly NamedAction[],
  random: RandomSource,
): { readonly quiet: readonly number[]; readonly burst: readonly number[] } {
  const salt = drawSalt(random)
  const weightsBy = (ofKind: Weights) =>
    actions.map((one) => ofKind[one.kind] * (speeds[numberBelow(speeds.length, salt, one)] as number))
  return { quiet: weightsBy(kinds.quiet), burst: weightsBy(kinds.burst) }
}

/** Calm phases and bursts in turn, each of a random length. Call the result once a step: it returns whether that is in a burst. */
export function drawPhases(random: RandomSource): () => boolean {
  let isBurst = false
  let left = random.nextInt(...quietSteps)
  return () => {
    if (left === 0) {
      isBurst = !isBurst
      left = isBurst ? random.nextInt(...burstSteps) : random.nextInt(...quietSteps)
    }
    left -= 1
    return isBurst
  }
}
