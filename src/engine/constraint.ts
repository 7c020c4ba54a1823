// A model's `constraint` has the meaning of TLC's CONSTRAINT:
//
// 1. A state outside it is checked by the invariants, and so is the step that leads there. No step is taken from it.
// 2. It is no deadlock, and no run that gets there violates a liveness property.
// 3. The step that leads there stays enabled. So a fair run cannot stop before it, as it could if a guard had the bound.

import { cached } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { isRoot } from "./initial-states.ts"
import type { Action, Model } from "./model.ts"
import { type Always, always, type Property } from "./property.ts"
import { askProperty } from "./property-checker.ts"
import { enabledSteps, initialState, take } from "./walk.ts"

const named = { name: "constraint", says: "The state is within the model's constraint" } as const

/** Whether a state is outside a model's constraint. */
export const isOutside = <S extends object>(model: Model<S>, state: S): boolean =>
  model.constraint !== undefined &&
  !isRoot(state) &&
  !askProperty(named, "constraint", () => model.constraint?.(state) as boolean)

/** The constraint as an invariant, which is violated in the states outside it. The list is empty for a model without a constraint. */
export const listConstraintTests = <S extends object>(model: Model<S>): readonly Always<S>[] =>
  model.constraint === undefined ? [] : [always({ ...named, broken: (state) => (isOutside(model, state) ? {} : null) })]

/** Changes the deadlock and liveness properties, so that a run which stops outside the constraint does not violate them. */
export function exemptOutside<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
): readonly Property<S>[] {
  if (model.constraint === undefined) return properties
  checkStartsInside(model)
  return properties.map((property): Property<S> => {
    switch (property.kind) {
      case "noDeadlock":
        return { ...property, isEnd: (state) => isOutside(model, state) || property.isEnd(state) }
      case "afterHealing":
        return {
          ...property,
          broken: (state: S) => (isOutside(model, state) ? null : property.broken(state)),
          isSkipped: (state: never) => isOutside(model, state) || property.isSkipped?.(state) === true,
        }
      case "leadsTo": {
        const { whenever, eventually } = property
        return {
          ...property,
          whenever:
            whenever === "initially"
              ? whenever
              : (state, member) => !isOutside(model, state) && whenever(state, member),
          eventually: (state, member) => isOutside(model, state) || eventually(state, member),
        }
      }
      default:
        return property
    }
  })
}

/** Fails if every initial state is outside the constraint, because no step would be taken, and so nothing would be checked. */
function checkStartsInside<S extends object>(model: Model<S>): void {
  const initial = initialState(model)
  const isInside = (state: S): boolean => !isOutside(model, state)
  if (isRoot(initial) ? enabledSteps(model, initial).some((step) => isInside(take(initial, step))) : isInside(initial))
    return
  throw new QuorateError(
    "BAD_MODEL",
    `model ${model.name}: no initial state is within its constraint. That function must return true for the states to search`,
  )
}

const stopping = new WeakMap<object, unknown>()

/** The model with the constraint in each guard, for runs on plain states. A search tests it once for each state instead. */
export function stopOutside<S extends object>(model: Model<S>): Model<S> {
  if (model.constraint === undefined) return model
  const { constraint: _, ...rest } = model
  const stop = ({ choices, ...action }: Action<S>): Action<S> => ({
    ...action,
    choices: typeof choices === "function" ? (state) => (isOutside(model, state as S) ? [] : choices(state)) : choices,
    guard: (state, choice) => !isOutside(model, state as S) && action.guard(state, choice),
  })
  return cached(stopping, model, () => ({ ...rest, actions: model.actions.map(stop) })) as Model<S>
}
