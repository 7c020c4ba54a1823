// The plain semantics of a model: its initial state, the enabled steps of a state, and the state after a step. These
// functions run the model's own code without any cached result, and the faster engines must agree with them. An
// exception in that code becomes a BAD_MODEL error that names the action.

import type { Draft } from "immer"
import { QuorateError, shouldPropagate } from "../support/errors.ts"
import { compareRanks, rankOf } from "./canonical.ts"
import { checkModel } from "./check-model.ts"
import { deepFreeze, sameData } from "./data.ts"
import { applyEffect } from "./draft/index.ts"
import { isRoot } from "./initial-states.ts"
import { explainNotPlain, isPlainData } from "./intern.ts"
import { type Action, type EnabledStep, isOutOfBudget, type Model, type Step } from "./model.ts"
import { describeValue, runEffect, runGuard } from "./return-values.ts"
import { isCloneError } from "./view-lender.ts"

/** The steps of actions whose choices do not depend on the state. They are made once, so equal steps are the same object. */
const staticSteps = new WeakMap<object, readonly EnabledStep<never>[]>()

const checkedModels = new WeakSet<object>()

/**
 * The initial state of a model, frozen, so that code which changes a state outside an effect fails at once. Fails with
 * BAD_MODEL if the model has an error that can be seen without running it.
 */
export function initialState<S extends object>(model: Model<S>): S {
  if (!checkedModels.has(model)) {
    checkModel(model)
    checkedModels.add(model)
  }
  return deepFreeze(model.initial)
}

/** The steps of one action, enabled or not, in the order of its choices. */
export function listSteps<S>(definition: Action<S>, state: S): readonly EnabledStep<S>[] {
  const { choices } = definition
  if (typeof choices !== "function") return staticStepsOf(definition, choices)
  const listed = choices(state)
  if (!isRoot(state) || !Array.isArray(listed) || !Object.isFrozen(listed))
    return stepsOf(definition, sortChoices([...expectList(listed)]))
  // In the root, the choices are the frozen list of initial states. Their steps are cached, because there may be
  // thousands, and each run lists them again.
  return staticStepsOf(definition, listed)
}

function expectList(choices: Iterable<unknown>): Iterable<unknown> {
  if (typeof choices?.[Symbol.iterator] === "function") return choices
  throw new TypeError(`choices returned ${describeValue(choices)}; it must return an array or another list`)
}

/**
 * Sorts choices that depend on the state: numbers by size, and the rest by their text. Equal states may list the keys of a
 * record in different orders, and results must not depend on that.
 */
function sortChoices(choices: readonly unknown[]): readonly unknown[] {
  if (choices.length < 2) return choices
  const ranked = choices.map((choice) => ({ choice, rank: rankOf(choice) }))
  ranked.sort((a, b) => compareRanks(a.rank, b.rank))
  return ranked.map(({ choice }) => choice)
}

/** The steps of an action whose choices do not depend on the state. */
export function staticStepsOf<S>(definition: Action<S>, choices: readonly unknown[]): readonly EnabledStep<S>[] {
  const known = staticSteps.get(definition)
  if (known !== undefined) return known as readonly EnabledStep<S>[]
  const steps = stepsOf(definition, [...choices])
  staticSteps.set(definition, steps as unknown as readonly EnabledStep<never>[])
  return steps
}

const stepsOf = <S>(definition: Action<S>, choices: readonly unknown[]): readonly EnabledStep<S>[] =>
  choices.map((choice) => ({ action: definition.name, choice: freezeChoice(definition, choice), definition }))

/** Traces, fairness and the numbers of steps all know a choice by its text, which only plain data has. */
function freezeChoice<S>({ name }: Action<S>, given: unknown): unknown {
  const choice = deepFreeze(given)
  if (isPlainData(choice)) return choice
  throw new ChoiceError(
    "BAD_MODEL",
    `action ${name}: ${explainNotPlain(choice, "choice")}, but a choice must be plain JSON data: objects, arrays, strings, finite numbers, booleans and null`,
  )
}

/** An error whose message names its action already, so `actionError` passes it on unchanged. */
class ChoiceError extends QuorateError {}

/** The enabled steps of some actions, in their order. */
export function listEnabledSteps<S>(actions: readonly Action<S>[], state: S): EnabledStep<S>[] {
  const enabled: EnabledStep<S>[] = []
  for (const definition of actions) addEnabled(enabled, definition, state)
  return enabled
}

/** All possible steps of a state, in the order of actions and choices. */
export function enabledSteps<S extends object>({ actions }: Model<S>, state: S): EnabledStep<S>[] {
  return listEnabledSteps(actions, state)
}

/** The enabled steps of an action whose choices depend on the state, among the choices that are wanted. */
export function listEnabledAmong<S>(
  definition: Action<S>,
  state: S,
  isWanted: (choice: unknown) => boolean,
): EnabledStep<S>[] {
  const enabled: EnabledStep<S>[] = []
  addEnabled(enabled, definition, state, isWanted)
  return enabled
}

function addEnabled<S>(
  enabled: EnabledStep<S>[],
  definition: Action<S>,
  state: S,
  isWanted?: (choice: unknown) => boolean,
): void {
  if (isOutOfBudget(definition, state)) return
  const { choices } = definition
  let part = "choices"
  let choice: unknown
  function isAllowed(one: unknown): boolean {
    part = "guard"
    choice = one
    return isWanted?.(one) !== false && runGuard(definition, state, one)
  }
  try {
    // Most choices are not enabled, and to sort them would take longer than their guards.
    const steps =
      typeof choices === "function" && !isRoot(state)
        ? stepsOf(definition, sortChoices([...expectList(choices(state))].filter(isAllowed)))
        : listSteps(definition, state).filter((step) => isAllowed(step.choice))
    for (const step of steps) enabled.push(step)
  } catch (cause) {
    throw actionError(definition, part, choice, cause)
  }
}

/** The state after an enabled step. Does not run the guard again. */
export function take<S extends object>(state: S, { definition, choice }: EnabledStep<S>): S {
  try {
    return applyEffect(state, (draft: Draft<S>) => {
      runEffect(definition, draft, choice)
    })
  } catch (cause) {
    throw actionError(definition, "effect", choice, cause)
  }
}

/**
 * For choices that are too many to list each time. Returns a `choices` function, for which `findStep` calls `includes`
 * instead of searching the list.
 */
export function withMembershipTest<C>(
  list: () => readonly C[],
  includes: (choice: unknown) => boolean,
): () => readonly C[] {
  const choices = (): readonly C[] => list()
  membershipTests.set(choices, includes)
  return choices
}

const membershipTests = new WeakMap<object, (choice: unknown) => boolean>()

/** The model's step for a step of a trace, enabled or not. Undefined where the choice does not exist in this state. */
export function findStep<S extends object>(
  { actions }: Model<S>,
  state: S,
  { action, choice }: Step,
): EnabledStep<S> | undefined {
  const definition = actions.find(({ name }) => name === action)
  if (definition === undefined) return undefined
  const includes = membershipTests.get(definition.choices)
  // The choice is cloned because `stepsOf` freezes it, and it belongs to the caller.
  if (includes !== undefined) return includes(choice) ? stepsOf(definition, [structuredClone(choice)])[0] : undefined
  try {
    for (const step of listSteps(definition, state)) if (sameData(step.choice, choice)) return step
    return undefined
  } catch (cause) {
    throw actionError(definition, "choices", choice, cause)
  }
}

/** The state after a step of a trace. Undefined where the choice does not exist, or the guard rejects it. */
export function applyStep<S extends object>(model: Model<S>, state: S, step: Step): S | undefined {
  const found = findStep(model, deepFreeze(state), step)
  return found !== undefined && isEnabled(state, found) ? take(state, found) : undefined
}

/** Whether the guard allows a step. */
export function isEnabled<S>(state: S, { definition, choice }: EnabledStep<S>): boolean {
  try {
    return runGuard(definition, state, choice)
  } catch (cause) {
    throw actionError(definition, "guard", choice, cause)
  }
}

/** Takes the steps of a trace one after another, without those that are not enabled, and returns the steps taken. */
export function takeEnabledSteps<S extends object>(model: Model<S>, steps: readonly Step[]): readonly EnabledStep<S>[] {
  return followSteps(model, steps).steps
}

/** The error for a bug in an action: names the action, the function that failed, and the choice. */
export function actionError<S>({ name }: Action<S>, part: string, choice: unknown, cause: unknown): Error {
  if (shouldPropagate(cause) || cause instanceof ChoiceError) return cause
  const message = cause instanceof Error ? cause.message : String(cause)
  const at = choice === undefined ? "" : ` at ${JSON.stringify(choice)}`
  const hint = isCloneError(cause) && part === "effect" ? " To copy a draft, write structuredClone(current(draft))" : ""
  return new QuorateError("BAD_MODEL", `action ${name}: its ${part} failed${at}: ${message}${hint}`, { cause })
}

/** Like `findStep`, but undefined also where the guard rejects the step. */
export function findEnabledStep<S extends object>(model: Model<S>, state: S, step: Step): EnabledStep<S> | undefined {
  const found = findStep(model, state, step)
  return found !== undefined && isEnabled(state, found) ? found : undefined
}

/** The steps of a run with their states. `states` begins with the initial state, so it has one item more. */
export interface RunPath<S> {
  readonly steps: EnabledStep<S>[]
  readonly states: S[]
}

export const newPath = <S extends object>(model: Model<S>): RunPath<S> => ({ steps: [], states: [initialState(model)] })

/** Extends a path by those of the steps that are possible. */
export function followSteps<S extends object>(
  model: Model<S>,
  steps: readonly Step[],
  path = newPath(model),
): RunPath<S> {
  for (const step of steps) {
    const state = path.states.at(-1) as S
    const found = findEnabledStep(model, state, step)
    if (found === undefined) continue
    path.states.push(take(state, found))
    path.steps.push(found)
  }
  return path
}
