import { type HealingMode, isFairIn } from "../../healing.ts"
import type { Action, EnabledStep } from "../../model.ts"
import { namedActions } from "../generate/by-name.ts"
import type { Chance } from "../generate/chance.ts"
import type { ModelWalk } from "../walk/walk.ts"

/**
 * Each healing picks one value of each list: the most steps in a random order, and the probabilities that an action waits for the fixed
 * schedule, and that an action goes to the end of the order after its step. Some stalls need the fixed order from the first step.
 */
const ranges = { steps: [0, 60, 60, 60, 60], waits: [0, 0, 0.2], yields: [0, 0.15] } as const

/** A protocol that returns so often to a state is in a loop, which only a fair schedule ends. */
const repeatsMax = 3

/**
 * Begins the healing in a random order, because the fixed schedule always delivers the same message first, and so hides stalls. The
 * actions get random priorities, so whole chains of steps overtake others. That is not fair, so the fixed schedule must follow.
 * Returns the steps taken, up to one that violates a property, and whether nothing is left for that schedule.
 */
export function beginHealingAtRandom<S extends object>(
  walk: ModelWalk<S>,
  actions: readonly Action<S>[],
  ending: HealingMode,
  chance: Chance,
  onStep?: (step: number) => void,
): { readonly steps: readonly EnabledStep<S>[]; readonly isSettled: boolean } {
  const stepsMax = chance.pick(ranges.steps)
  const yields = chance.pick(ranges.yields)
  const fair = namedActions(actions).filter(isFairIn(ending))
  const running = chance.some(fair, 1 - chance.pick(ranges.waits))
  const order = chance.shuffled(running).map(({ number }) => number)
  const steps: EnabledStep<S>[] = []
  const seen = new Set([walk.low])
  // Each step adds a state to `seen` unless it repeats one, so the second limit counts the repeats.
  while (steps.length < Math.min(stepsMax, seen.size + repeatsMax) && !walk.isBroken) {
    const next = findFirstStep(walk, order, chance)
    if (next === undefined) return { steps, isSettled: running.length === fair.length }
    steps.push(walk.stepOf(next.step))
    walk.take(next.step)
    onStep?.(next.step)
    // The action moves to the end of the order. It always does so after a repeated state, so that other actions get a turn.
    if (seen.has(walk.low) || chance.happens(yields)) order.push(...order.splice(next.rank, 1))
    seen.add(walk.low)
  }
  return { steps, isSettled: false }
}

/** A random step of the first action that can change the state. */
function findFirstStep<S>(
  walk: ModelWalk<S>,
  order: readonly number[],
  chance: Chance,
): { readonly step: number; readonly rank: number } | undefined {
  for (const [rank, action] of order.entries()) {
    const many = walk.many(action)
    const first = many > 1 ? chance.below(many) : 0
    for (let index = 0; index < many; index += 1) {
      const step = walk.one(action, (first + index) % many)
      if (walk.changes(step)) return { step, rank }
    }
  }
  return undefined
}
