// One step of the follower: from the states that are possible before a line of a history, it finds those that are
// possible after it. From each state it tries the steps that match the line, and also each hidden step, whose result is
// then treated in the same way. Equal states are merged.

import { sameData } from "../../../engine/data.ts"
import type { Action, EnabledStep, Model, Step } from "../../../engine/model.ts"
import { isEnabled, listSteps, take } from "../../../engine/walk.ts"
import { functionOf } from "./function-action.ts"
import { type HashFunction, newHash } from "./hash.ts"
import type { Care, Observer, ShownStep } from "./observer.ts"

/** A state that explains the lines so far, and how the model may have come there. */
export interface PossibleState<S> {
  readonly state: S
  /** Undefined for the initial state, and where the steps are not kept. */
  readonly last: FollowedStep<S> | undefined
}

/** A step that explains a line, or a hidden one before it. */
export interface FollowedStep<S> {
  readonly before: PossibleState<S>
  readonly step: Step
  /** The index of the line. */
  readonly line: number
  readonly isHidden: boolean
}

/** Finds the states that are possible after a line, given those before it. */
export interface StateFinder<S, L> {
  /** The states after the line: none where nothing explains it, and undefined where there are more than `most`. */
  after(
    states: readonly PossibleState<S>[],
    line: L,
    index: number,
    care: Care,
    most: number,
  ): readonly PossibleState<S>[] | undefined
}

export function newStateFinder<S extends object, L>(
  { actions }: Model<S>,
  observer: Observer<S, L>,
  { keepsSteps }: { readonly keepsSteps: boolean },
): StateFinder<S, L> {
  const hashOf = newHash()
  const byName = new Map(actions.map((action) => [action.name, action]))
  const hidden = typeof observer.hidden === "function" ? [] : observer.hidden.map((name) => findAction(byName, name))

  const next = (before: PossibleState<S>, state: S, step: Step, line: number, isHidden: boolean): PossibleState<S> => ({
    state,
    last: keepsSteps ? { before, step, line, isHidden } : undefined,
  })

  function* explanations(
    before: PossibleState<S>,
    steps: Iterable<ShownStep<S>>,
    line: number,
  ): Iterable<PossibleState<S>> {
    for (const { action, choice, after } of steps) {
      const state = after ?? applyStep(before.state, { action, choice, definition: findAction(byName, action) })
      if (state !== undefined) yield next(before, state, { action, choice }, line, false)
    }
  }

  function* hiddenSteps(line: L, state: S, care: Care): Iterable<EnabledStep<S>> {
    if (typeof observer.hidden === "function")
      for (const step of observer.hidden(line, state, care))
        yield { ...step, definition: findAction(byName, step.action) }
    for (const definition of hidden)
      for (const step of listSteps(definition, state))
        if (observer.helps?.(line, state, step, care) !== false) yield step
  }

  function* afterHidden(before: PossibleState<S>, line: L, index: number, care: Care): Iterable<PossibleState<S>> {
    for (const step of hiddenSteps(line, before.state, care)) {
      const state = applyStep(before.state, step)
      if (state !== undefined) yield next(before, state, { action: step.action, choice: step.choice }, index, true)
    }
  }

  function distinct(all: readonly PossibleState<S>[]): readonly PossibleState<S>[] {
    if (all.length < 2) return all
    const list = newDistinctList<PossibleState<S>>([], hashOf)
    for (const one of all) list.add(one)
    return list.all
  }

  return {
    after(states, line, index, care, most) {
      const before = newDistinctList(states, hashOf)
      let found: PossibleState<S>[] = []
      // `before.all` grows in this loop, so the states after hidden steps are visited too.
      for (const one of before.all) {
        const steps = observer.shows(line, one.state, care)
        if (steps === undefined) found.push(one)
        else for (const after of explanations(one, steps, index)) found.push(after)
        if (steps === undefined || (care === "quick" && found.length > 0)) continue
        for (const after of afterHidden(one, line, index, care)) before.add(after)
        if (before.all.length + found.length > most) {
          found = [...distinct(found)]
          if (before.all.length + found.length > most) return undefined
        }
      }
      return distinct(found)
    },
  }
}

/** The state after a step, or nothing where the step is not enabled. */
function applyStep<S extends object>(state: S, step: EnabledStep<S>): S | undefined {
  const next = functionOf(step.definition)
  if (next !== undefined) return next(state, step.choice)
  return isEnabled(state, step) ? take(state, step) : undefined
}

function findAction<S>(byName: ReadonlyMap<string, Action<S>>, name: string): Action<S> {
  const action = byName.get(name)
  if (action === undefined) throw new TypeError(`the observer names an action ${name}, which the model does not have`)
  return action
}

/** A list that takes each state once. */
interface DistinctList<T> {
  readonly all: readonly T[]
  add(one: T): void
}

/** Begins with some states that are known to differ. */
function newDistinctList<T extends { readonly state: object }>(
  some: readonly T[],
  hashOf: HashFunction,
): DistinctList<T> {
  const all = [...some]
  /** The states by their hash. It is made when there is something to compare. */
  let known: Map<number, T[]> | undefined

  function isNew(one: T, byHash: Map<number, T[]>): boolean {
    const hash = hashOf(one.state)
    const similar = byHash.get(hash)
    if (similar === undefined) byHash.set(hash, [one])
    else if (similar.some(({ state }) => sameData(state, one.state))) return false
    else similar.push(one)
    return true
  }

  return {
    all,
    add(one) {
      if (known === undefined && all.length > 0) {
        known = new Map()
        for (const other of all) isNew(other, known)
      }
      if (known === undefined || isNew(one, known)) all.push(one)
    },
  }
}
