import type { Model, Step } from "./model.ts"
import { explainRefusal, type Refusal } from "./refusal.ts"
import { takeWithImmer } from "./take-with-immer.ts"
import { findStep, initialState, isEnabled } from "./walk.ts"

/** The result of a replay: the states up to the end, or up to a rejected step. The first one is the initial state. */
export type Replay<S> =
  | { readonly kind: "replayed"; readonly states: readonly S[] }
  | { readonly kind: "refused"; readonly states: readonly S[]; readonly refusal: Refusal }

/**
 * Replays a trace without checking properties. If the model rejects a step, the result's `refusal` says which and why;
 * nothing is thrown. Effects run on immer's `produce`, so a replay does not depend on the engine's own drafts.
 * @example const { kind, states } = replay(model, violation.steps)
 */
export function replay<S extends object>(model: Model<S>, steps: readonly Step[]): Replay<S> {
  let state = initialState(model)
  const states = [state]
  for (const [index, step] of steps.entries()) {
    const found = findStep(model, state, step)
    if (found === undefined || !isEnabled(state, found)) {
      return { kind: "refused", states, refusal: explainRefusal(model, state, step, index) }
    }
    state = takeWithImmer(state, found)
    states.push(state)
  }
  return { kind: "replayed", states }
}
