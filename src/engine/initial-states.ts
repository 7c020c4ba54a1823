// Several initial states, for engines that begin in one.
//
// The model begins in a root, whose only steps lead to the initial states. The root is no state of the system, so:
// 1. It equals the first initial state, apart from `isBeforeStart`. An invariant that fails there is really violated.
// 2. No step property and no goal sees a step from the root.
// 3. The reports of the engines do not count it.

import { isPlainRecord } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { toCanonicalJson } from "./data.ts"
import { explainNotState } from "./intern.ts"
import { type Action, action, isOutOfBudget, type Model } from "./model.ts"
import type { ExhaustiveReport } from "./report.ts"

export const rootKey = "isBeforeStart"

export const isRoot = (state: unknown): boolean =>
  rootKey in (state as object) && (state as { readonly [rootKey]?: boolean })[rootKey] === true

/** 1 for a model with a root, and otherwise 0. */
export const countRoots = ({ initial }: { readonly initial: object }): number => Number(isRoot(initial))

/** A trace names its initial state by its values, so that it outlives a change of the list. A longer state is named by its index. */
const namedLengthMax = 2_000

/**
 * A model that begins in any of these states. The first step of each run, `InitialState`, picks one. States get the field `isBeforeStart`.
 *
 * @example
 * const model = withInitialStates([{ count: 0 }, { count: 5 }], { name: "counter", actions })
 */
export function withInitialStates<S extends object>(
  states: Iterable<NoInfer<S>>,
  model: Omit<Model<S>, "initial">,
): Model<S> {
  const all = listDistinct(states)
  const [first] = all
  const isNamed = all.every((state) => JSON.stringify(state).length <= namedLengthMax)
  const choices = Object.freeze(all.map((state, index) => (isNamed ? state : index)))
  const start = action<S, S | number>("InitialState", {
    kind: "protocol",
    choices: (state) => (isRoot(state) ? choices : []),
    guard: () => true,
    effect(draft, choice) {
      Object.assign(draft, typeof choice === "number" ? all[choice] : choice, { [rootKey]: false })
    },
  })
  function afterStart(given: Action<S>): Action<S> {
    // The engines leave out an action whose budget is 0 in the root, which has the budgets of the first initial state. If another
    // initial state has that budget, the action must stay, so it loses `spends`. Its guard and its effect still use the budget.
    const { spends: _, ...unbudgeted } = given
    return {
      ...(isOutOfBudget(given, first) && all.some((state) => !isOutOfBudget(given, state)) ? unbudgeted : given),
      guard: (state, choice) => !isRoot(state) && given.guard(state, choice),
    }
  }
  return { ...model, initial: { ...first, [rootKey]: true }, actions: [start, ...model.actions.map(afterStart)] }
}

function listDistinct<S extends object>(states: Iterable<S>): readonly [S, ...S[]] {
  const fail = (problem: string): QuorateError => new QuorateError("BAD_MODEL", `withInitialStates: ${problem}`)
  const all = typeof states?.[Symbol.iterator] === "function" ? [...states] : []
  const [first] = all
  if (first === undefined) throw fail("expected a list with at least one state, and then the rest of the model")
  const keysOf = (state: { readonly budgets?: object }): string =>
    [...Object.keys(state), ...Object.keys(state.budgets ?? {}).map((key) => `budgets.${key}`)].sort().join(", ")
  for (const [index, state] of all.entries()) {
    const notPlain = isPlainRecord(state)
      ? explainNotState(state, `states[${index}]`)
      : `states[${index}] is no object, but a state must be plain JSON data`
    if (notPlain !== null) throw fail(notPlain)
    if (keysOf(state) !== keysOf(first))
      throw fail(`states[${index}] has the keys ${keysOf(state)}, but the first state has ${keysOf(first)}`)
  }
  return [...new Map(all.map((state) => [toCanonicalJson(state), state])).values()] as [S, ...S[]]
}

/**
 * The figures of an exhaustive search as if it had begun in the initial states. The root adds one state and one level, and the search
 * has raised its limits by one for that, so all these figures are reduced by one.
 */
export function withoutRoot(report: ExhaustiveReport): ExhaustiveReport {
  const { states, depth, provedDepth, bounds } = report
  return {
    ...report,
    states: { distinct: Math.max(1, states.distinct - 1), generated: Math.max(1, states.generated - 1) },
    depth: Math.max(1, depth - 1),
    ...(provedDepth !== undefined && { provedDepth: provedDepth - 1 }),
    bounds: bounds.map((hit) =>
      hit.limit !== undefined && ["depth", "states"].includes(hit.bound) ? { ...hit, limit: hit.limit - 1 } : hit,
    ),
  }
}
