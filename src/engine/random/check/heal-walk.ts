import { runSchedule } from "../../fair-schedule.ts"
import { type HealingMode, type HealingResult, isFairIn } from "../../healing.ts"
import type { ModelWalk } from "../walk/walk.ts"

/** Like `heal`, from the current state of a walk. It ends at a step that violates a property. */
export function healWalk<S extends object>(
  walk: ModelWalk<S>,
  stepsMax: number,
  ending: HealingMode = {},
  onStep?: (step: number) => void,
): HealingResult<S> {
  const isFair = isFairIn(ending)
  /**
   * Lists the steps that may run during healing. The schedule takes a step that never ran (`isNew`) first, so the list
   * can end there, once it is longer than the number of steps that have just changed nothing (`idle`).
   */
  function possible(isNew: (step: number) => boolean, idle: number): readonly number[] {
    const steps: number[] = []
    for (const step of walk.all(isFair)) {
      steps.push(step)
      if (steps.length > idle && isNew(step)) break
    }
    return steps
  }
  /** Returns whether the step changed the state. One that would not is left out of the run. */
  function take(step: number): boolean {
    if (!walk.changes(step)) return false
    walk.take(step)
    onStep?.(step)
    return true
  }
  const { steps, end } = runSchedule({ possible, keyOf: (step) => step, take, isDone: () => walk.isBroken }, stepsMax)
  const settled = end === "settled" || [...walk.all(isFair)].length === 0
  return { state: walk.state(), steps: steps.map((step) => walk.stepOf(step)), settled }
}
