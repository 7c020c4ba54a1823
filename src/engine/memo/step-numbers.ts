import { toCanonicalJson } from "../data.ts"
import { type Action, type EnabledStep, isOutOfBudget } from "../model.ts"
import { actionError, listSteps, staticStepsOf } from "../walk.ts"

/** Gives steps numbers, so that rows and memos can refer to them. */
export interface StepNumbers<S> {
  /** By number. */
  readonly list: readonly EnabledStep<S>[]
  /** Steps with choices that do not depend on the state come first. Their numbers, below this one, are the same in all threads. */
  readonly fixed: number
  /** The number of a step. A new step gets the next number. */
  numberOf(step: EnabledStep<S>): number
}

export function newStepNumbers<S>(actions: readonly Action<S>[]): StepNumbers<S> {
  const list = actions.flatMap((one): readonly EnabledStep<S>[] =>
    typeof one.choices === "function" ? [] : staticStepsOf(one, one.choices),
  )
  const known = new Map<EnabledStep<S> | string, number>(list.map((step, number) => [step, number]))
  return {
    list,
    fixed: list.length,
    numberOf(step) {
      const { action, choice, definition } = step
      const key = typeof definition.choices === "function" ? `${action} ${toCanonicalJson(choice)}` : step
      const existing = known.get(key)
      if (existing !== undefined) return existing
      const number = list.length
      list.push(step)
      known.set(key, number)
      return number
    },
  }
}

/** All steps of an action that has a budget left, enabled or not. Fails with BAD_MODEL, naming the action, where its choices cannot be listed. */
export function allStepsOf<S>(definition: Action<S>, state: S): readonly EnabledStep<S>[] {
  try {
    return isOutOfBudget(definition, state) ? [] : [...listSteps(definition, state)]
  } catch (cause) {
    throw actionError(definition, "choices", undefined, cause)
  }
}
