import type { Action } from "../../model.ts"
import type { Strategy } from "../../strategies.ts"
import { namedActions } from "./by-name.ts"
import { newNoteTried, type OnTried, type RandomSource, type StepPicker } from "./picker.ts"
import { actionPriorities, priorities } from "./priorities.ts"
import { swarm } from "./swarm.ts"

/** The picker of one run. */
export function newPicker<S>(
  actions: readonly Action<S>[],
  strategy: Exclude<Strategy, "events" | "races">,
  random: RandomSource,
  onTried: OnTried<S>,
): StepPicker {
  return { swarm, uniform, priorities, actionPriorities }[strategy](actions, random, onTried)
}

/** Every possible step is equally likely. */
function uniform<S>(actions: readonly Action<S>[], random: RandomSource, onTried: OnTried<S>): StepPicker {
  const noteTried = newNoteTried(actions, onTried)
  const named = namedActions(actions)
  return (possible) => {
    let total = 0
    for (const { number } of named) {
      const many = possible.many(number)
      noteTried(number, many)
      total += many
    }
    let left = total === 0 ? 0 : random.nextInt(0, total - 1)
    for (const { number } of named) {
      const many = possible.many(number)
      if (left < many) return possible.one(number, left)
      left -= many
    }
    return undefined
  }
}
