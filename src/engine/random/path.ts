import type { Model, Step } from "../model.ts"
import { findStep, initialState, isEnabled, take } from "../walk.ts"

/** The steps of a run with their states. `states` begins with the initial state, so it has one item more. */
export interface RunPath<S> {
  readonly steps: Step[]
  readonly states: S[]
}

/** Takes those of the steps that are possible. */
export function followSteps<S extends object>(model: Model<S>, steps: readonly Step[]): RunPath<S> {
  const path: RunPath<S> = { steps: [], states: [initialState(model)] }
  for (const step of steps) {
    const after = tryStep(model, path.states.at(-1) as S, step)
    if (after === undefined) continue
    path.steps.push(step)
    path.states.push(after)
  }
  return path
}

/** Like `applyStep`, for a state that the engine has made and that needs no freezing. */
export function tryStep<S extends object>(model: Model<S>, state: S, step: Step): S | undefined {
  const found = findStep(model, state, step)
  return found !== undefined && isEnabled(state, found) ? take(state, found) : undefined
}
