import * as engine from "../engine/index.ts"
import type { TypedModel } from "./types.ts"

/** A step that is written out must be one of the model's. A step from a file is checked when it runs. */
type GivenStep<Name extends string, T extends engine.Step> = { readonly action: Name } & NoInfer<
  string extends Name ? engine.Step : T
>

/** All possible steps of a state, in the order of actions and choices. */
export const enabledSteps = engine.enabledSteps as <S extends object, T extends engine.Step = engine.Step>(
  model: TypedModel<S, T>,
  state: S,
) => (T & engine.EnabledStep<S>)[]

/** The state after a step, or undefined if the step is impossible. `replay` also says why. */
export const applyStep = engine.applyStep as <
  S extends object,
  T extends engine.Step = engine.Step,
  Name extends string = string,
>(
  model: TypedModel<S, T>,
  state: S,
  step: GivenStep<Name, T>,
) => S | undefined

/**
 * Replays steps without checking properties. If the model rejects a step, the result's `refusal` says which and why.
 * @example const { kind, states } = replay(model, violation.steps)
 */
export const replay = engine.replay as <
  S extends object,
  T extends engine.Step = engine.Step,
  Name extends string = string,
>(
  model: TypedModel<S, T>,
  steps: readonly GivenStep<Name, T>[],
) => engine.Replay<S>
