// A budget is a counter in the state that limits how often a fault or request happens, such as two crashes in a run.
// This file removes the actions whose budget is 0 before an engine runs a model, and still lists them in the report.

import { type Action, action, budgetLeft, isOutOfBudget, type Model } from "./model.ts"
import type { Coverage } from "./report.ts"
import { initialState } from "./walk.ts"

const affordableModels = new WeakMap<object, unknown>()

/**
 * The model as the engines run it: without the actions whose budget is 0 from the start. So a model may hold many rare
 * faults, which cost nothing until a scenario allows them.
 */
export function withoutUnbudgetedActions<S extends object>(model: Model<S>): Model<S> {
  const known = affordableModels.get(model) as Model<S> | undefined
  if (known !== undefined) return known
  const leftOut = listUnbudgetedActions(model)
  const kept = model.actions.filter((one) => !leftOut.includes(one))
  const made = leftOut.length === 0 ? model : { ...model, actions: [...kept, newBudgetSentinel(leftOut)] }
  affordableModels.set(model, made)
  return made
}

function listUnbudgetedActions<S extends object>(model: Model<S>): readonly Action<S>[] {
  const initial = initialState(model)
  return model.actions.filter((one) => isOutOfBudget(one, initial))
}

/**
 * An action that is never enabled, and takes the place of those that were left out. Its guard throws if a step has
 * raised one of their budgets, because the engine would otherwise miss their steps without notice.
 */
function newBudgetSentinel<S>(leftOut: readonly Action<S>[]): Action<S> {
  const budgets = [...new Set(leftOut.flatMap(({ spends }) => spends ?? []))]
  return action<S>("(without a budget)", {
    kind: "fault",
    guard(state) {
      const raised = budgets.find((budget) => budgetLeft(state, budget) > 0)
      if (raised === undefined) return false
      throw new TypeError(`a step raised budgets.${raised}, which began at 0. Test it in a guard, and not with spends`)
    },
    effect: () => {},
  })
}

/** What a report says about all actions of a model, given how often those with a budget ran, and which were never possible. */
export function reportActionCoverage<S extends object>(
  model: Model<S>,
  timesOf: (name: string) => number,
  isNeverEnabled: (name: string) => boolean,
): Pick<Coverage, "actions" | "neverEnabled" | "withoutBudget"> {
  const names = model.actions.map(({ name }) => name)
  const leftOut = listUnbudgetedActions(model).map(({ name }) => name)
  return {
    actions: Object.fromEntries(names.map((name) => [name, timesOf(name)])),
    neverEnabled: names.filter((name) => leftOut.includes(name) || isNeverEnabled(name)),
    ...(leftOut.length > 0 && { withoutBudget: leftOut }),
  }
}
