// Chooses the splits of a model that has no `components`, from a few short runs.
//
// A split changes only how often the model's code runs. The exception is that the code sees a view in place of a value that splits,
// which `===` can tell from the value. So a place stays whole if it is in a choice, or is a small record that is only ever
// replaced, as a constant would be. The runs are seeded, so all threads and machines choose the same.

import type { Draft } from "immer"
import { cached, isPlainRecord } from "../../support/collections.ts"
import { isOutside } from "../constraint.ts"
import { isObject } from "../data.ts"
import { draftNodeOf } from "../draft/draft-node.ts"
import { applyEffect } from "../draft/index.ts"
import { isRoot } from "../initial-states.ts"
import { type EnabledStep, type Model, sortByName } from "../model.ts"
import { runEffect } from "../return-values.ts"
import { newSeededChoice } from "../seeded-choice.ts"
import { initialState, listEnabledSteps } from "../walk.ts"
import { declaredSplits, type Parts, partsOf, type Shape, type Split, type Splits } from "./split.ts"

const trial = { steps: 400, depth: 50 } as const
/** A place with more parts stays whole, since code that reads them all would be slow. */
const partsMax = 64
const levelsMax = 4

/** What the runs have shown. */
export interface TrialRuns<S> {
  readonly splits: Splits
  readonly states: readonly S[]
  /** The enabled steps of all these states, if their choices depend on the state. */
  readonly steps: readonly EnabledStep<S>[]
}

const inferred = new WeakMap<object, Splits>()

export const splitsOf = <S extends object>(model: Model<S>): Splits =>
  model.components === undefined ? cached(inferred, model, () => makeTrialRuns(model).splits) : declaredSplits(model)

export function makeTrialRuns<S extends object>(model: Model<S>): TrialRuns<S> {
  const initial = initialState(model)
  const root = new ObservedPlace(initial, 0)
  const actions = sortByName(model.actions)
  const below = newSeededChoice()
  const states: S[] = []
  const steps: EnabledStep<S>[] = []
  let state = initial
  for (let count = 1; count <= trial.steps; count += 1) {
    try {
      const enabled = isOutside(model, state) ? [] : listEnabledSteps(actions, state)
      const listed = isRoot(state) ? [] : enabled.filter(({ definition }) => typeof definition.choices === "function")
      states.push(state)
      for (const step of listed) steps.push(step)
      const step = count % trial.depth === 0 ? undefined : enabled[below(enabled.length)]
      state = step === undefined ? initial : observeStep(root, state, step, listed, count)
    } catch {
      // The check reports the error, if it gets this far.
      state = initial
    }
  }
  const splits = Object.fromEntries(Object.keys(initial).map((key) => [key, root.parts.get(key)?.split() ?? 0]))
  return { splits, states, steps }
}

/**
 * Takes a step, and notes what it does to each place. `listed` are the enabled steps whose choices depend on the state,
 * and `count` is the number of this step in the trial.
 */
function observeStep<S extends object>(
  root: ObservedPlace,
  state: S,
  { definition, choice }: EnabledStep<S>,
  listed: readonly EnabledStep<S>[],
  count: number,
): S {
  const inChoices = new Set<unknown>()
  for (const step of listed) addObjects(inChoices, step.choice)
  if (inChoices.size > 0) root.noteChoices(state, inChoices)
  const after = applyEffect(state, (draft: Draft<S>) => {
    runEffect(definition, draft, choice)
    root.noteEdits(state, draft)
  })
  root.noteValue(state, after, count)
  return after
}

function addObjects(objects: Set<unknown>, value: unknown): void {
  if (!isObject(value)) return
  objects.add(value)
  for (const part of Object.values(value)) addObjects(objects, part)
}

const partOf = (value: unknown, name: string): unknown => (isObject(value) ? (value as Parts)[name] : undefined)

/** What the runs have shown of a place that holds a record or an array in the initial state. */
class ObservedPlace {
  readonly parts = new Map<string, ObservedPlace>()
  readonly #shape: Shape
  #keepsShape: boolean
  #isInChoice = false
  /** Whether a step has changed a part of it, and not replaced all of it. */
  #isEdited = false
  /** Null once it was something other than a record. Otherwise all its names, and the step in which the last one appeared. */
  #names: Set<string> | null
  #grewAt = 0
  /** By its sorted names: the order in which it first listed them. */
  readonly #orders = new Map<string, string>()
  #hasVaryingOrder = false

  constructor(initial: object, level: number) {
    const names = Object.keys(initial)
    this.#shape = { isArray: Array.isArray(initial), parts: Object.fromEntries(names.map((name) => [name, 0])) }
    this.#keepsShape = names.length <= partsMax
    this.#names = isPlainRecord(initial) ? new Set(names) : null
    if (level === levelsMax || (level > 0 && names.length > partsMax)) return
    for (const [name, part] of Object.entries(initial))
      if (isObject(part)) this.parts.set(name, new ObservedPlace(part, level + 1))
  }

  noteChoices(value: unknown, inChoices: ReadonlySet<unknown>): void {
    this.#isInChoice ||= inChoices.has(value)
    for (const [name, part] of this.parts) part.noteChoices(partOf(value, name), inChoices)
  }

  /** `edited` is what an effect has left at this place of its draft. */
  noteEdits(before: unknown, edited: unknown): void {
    const node = isObject(edited) ? draftNodeOf(edited) : undefined
    if (node?.isModified === false) return
    this.#isEdited ||= node !== undefined && node.base === before
    for (const [name, part] of this.parts) part.noteEdits(partOf(before, name), partOf(edited, name))
  }

  noteValue(before: unknown, value: unknown, count: number): void {
    if (value === before) return
    this.#keepsShape &&= partsOf(this.#shape, value) !== undefined
    this.#noteNames(value, count)
    for (const [name, part] of this.parts) {
      // A new value that keeps a part of the old one, as `{ ...old, count: 1 }` does, counts as edited too.
      this.#isEdited ||= isObject(partOf(value, name)) && partOf(before, name) === partOf(value, name)
      part.noteValue(partOf(before, name), partOf(value, name), count)
    }
  }

  #noteNames(value: unknown, count: number): void {
    if (!isPlainRecord(value) || (this.#names?.size ?? 0) > partsMax) this.#names = null
    if (this.#names === null) return
    const names = Object.keys(value as Parts)
    const known = this.#names.size
    for (const name of names) this.#names.add(name)
    if (this.#names.size > known) this.#grewAt = count
    const sorted = names.toSorted().join()
    this.#hasVaryingOrder ||= (this.#orders.get(sorted) ?? names.join()) !== names.join()
    this.#orders.set(sorted, names.join())
  }

  /** 0 keeps the place whole, 1 splits it by whatever names it has, and a shape splits it by its fixed names. */
  split(): Split {
    if (!this.#isEdited || this.#isInChoice) return 0
    if (!this.#keepsShape) return this.#isSmallDictionary() ? 1 : 0
    const names = Object.keys(this.#shape.parts)
    return {
      ...this.#shape,
      parts: Object.fromEntries(names.map((name) => [name, this.parts.get(name)?.split() ?? 0])),
    }
  }

  /**
   * Whether a record with changing names should split by name. Its names must be few, and none may be new in the
   * second half of the trial. A record that splits lists its names in an order that the engine chooses. So one whose
   * own order never varied stays whole, and keeps that order.
   */
  #isSmallDictionary(): boolean {
    return (
      this.#names !== null && this.#names.size <= partsMax && this.#grewAt < trial.steps / 2 && this.#hasVaryingOrder
    )
  }
}
