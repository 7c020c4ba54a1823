import { cached } from "../../support/collections.ts"
import { canonicalFormOf } from "../canonical.ts"
import type { Action, EnabledStep } from "../model.ts"
import { staticStepsOf } from "../walk.ts"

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
  const fixed = new Map<EnabledStep<S> | string, number>(list.map((step, number) => [step, number]))
  /** By action, and then by the text of the choice. */
  const others = new Map<string, typeof fixed>()
  return {
    list,
    fixed: list.length,
    numberOf(step) {
      const { action, choice, definition } = step
      const isFixed = typeof definition.choices !== "function"
      const known = isFixed ? fixed : cached(others, action, () => new Map())
      const key = isFixed ? step : canonicalFormOf(choice).text
      const existing = known.get(key)
      if (existing !== undefined) return existing
      const number = list.length
      list.push(step)
      known.set(key, number)
      return number
    },
  }
}
