// A shorter way to write the actions of the models in this folder. An ordinary action has a guard and an effect on a
// draft. Here, finding out whether a step is possible already computes the next state, so one function does both.

import { original } from "../../../engine/draft/index.ts"
import { type Action, type ActionKind, action, type Visible } from "../../../engine/model.ts"
import { memoizeLast } from "./memoize-last.ts"

/** Returns the next state, or nothing where the step is impossible. */
type Next<S, C> = (state: S, choice: C) => S | undefined

/** The functions behind such actions. A follower calls them directly, which takes less time than a guard and an effect. */
const functions = new WeakMap<object, Next<never, never>>()

/** Defines an action by one function that returns the next state. */
export function functionAction<S extends object, C>(
  name: string,
  kind: ActionKind,
  choices: readonly C[] | ((state: Visible<S>) => Iterable<C>),
  next: Next<S, C>,
): Action<S> {
  // An effect comes right after its guard, and needs the same result.
  const after = memoizeLast(next)
  const made = action<S, C>(name, {
    kind,
    choices,
    guard: (state, choice) => after(state as S, choice) !== undefined,
    effect(draft, choice) {
      const before = original(draft) as S
      const result = after(before, choice) ?? before
      for (const key in result) if (result[key] !== before[key]) Object.assign(draft, { [key]: result[key] })
    },
  })
  functions.set(made, next as unknown as Next<never, never>)
  return made
}

/** The function behind an action, if it was defined by one. */
export const functionOf = <S>(definition: Action<S>): Next<S, unknown> | undefined =>
  functions.get(definition) as unknown as Next<S, unknown> | undefined
