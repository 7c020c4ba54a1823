import type { Model, Step } from "./model.ts"
import { type Refusal, refusalOf } from "./refusal.ts"
import { takeWithImmer } from "./take-with-immer.ts"
import { findStep, initialState, isEnabled } from "./walk.ts"

/** The result of a replay: the states up to the end, or up to a refused step. The first one is the initial state. */
export type Replay<S> =
  | { readonly kind: "replayed"; readonly states: readonly S[] }
  | { readonly kind: "refused"; readonly states: readonly S[]; readonly refusal: Refusal }

/**
 * Takes the steps of a trace one after another. Does not throw where the model refuses a step: the result says which step and
 * why. Judges no properties. Effects run on immer's `produce`, so a replay does not depend on the engine's own drafts.
 */
export function replay<S extends object>(model: Model<S>, steps: readonly Step[]): Replay<S> {
  let state = initialState(model)
  const states = [state]
  for (const [index, step] of steps.entries()) {
    const found = findStep(model, state, step)
    if (found === undefined || !isEnabled(state, found)) {
      return { kind: "refused", states, refusal: refusalOf(model, state, step, index) }
    }
    state = takeWithImmer(state, found)
    states.push(state)
  }
  return { kind: "replayed", states }
}
