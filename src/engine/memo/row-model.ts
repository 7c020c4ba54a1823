// Assembles the parts of this folder for one model: the catalogue that turns states into rows of numbers, and the memos
// of its transitions and properties. The exhaustive search and the random walks over rows work on this object.

import { listConstraintTests } from "../constraint.ts"
import type { Model } from "../model.ts"
import type { Always, AlwaysNext, NoDeadlock, Property, Sometimes } from "../property.ts"
import { splitsOf } from "../splits/infer.ts"
import type { Splits } from "../splits/split.ts"
import { lenderFor } from "../view-lender.ts"
import { initialState } from "../walk.ts"
import { type ComponentCatalogue, newCatalogue } from "./catalogue.ts"
import { newRowStateChecker, newRowStepChecker, type RowStepChecker } from "./checkers.ts"
import type { ChoiceBounds } from "./choice-ranges.ts"
import { newRowEnabledSteps, type RowEnabledSteps } from "./enabled-steps.ts"
import type { QueryMemo } from "./query-memo.ts"
import { newReadRecorder, type ReadRecorder } from "./read-recorder.ts"
import { newStateOf } from "./row-to-state.ts"
import { newStepEffects, type StepEffects } from "./step-effects.ts"
import { newStepNumbers } from "./step-numbers.ts"
import { newTransitions, type Transitions } from "./transitions.ts"

/** A model and its properties over rows, with everything that was memoized about them. */
export interface RowModel<S extends object> {
  readonly model: Model<S>
  readonly catalogue: ComponentCatalogue<S>
  readonly recorder: ReadRecorder
  readonly transitions: Transitions<S>
  /** Has an answer for a row that is outside the model's constraint. */
  readonly constraint: QueryMemo | undefined
  /** Properties of states, in the order of the answers of `stateChecker`. */
  readonly invariants: readonly Always<S>[]
  readonly stateChecker: QueryMemo
  /** Properties of steps and goals, in the order of the answers of `stepChecker`. */
  readonly stepProperties: readonly (AlwaysNext<S> | Sometimes<S>)[]
  readonly stepChecker: RowStepChecker
  /** Set where deadlocks are checked. */
  readonly deadlock: NoDeadlock<S> | undefined
  /** Converts a row to a plain state. */
  stateOf(row: Int32Array): S
  /** Writes the two hashes of a row to `hashes`. */
  hash(row: Int32Array): void
  readonly hashes: { low: number; high: number }
  /**
   * By action: its enabled steps alone. With `effects`, this serves random walks, which need a single step and not all
   * transitions.
   */
  readonly enabledSteps: readonly RowEnabledSteps[]
  readonly effects: StepEffects
  /** How often the model's own code ran, except to find `transitions`. */
  evaluations(): number
  /** How many values and tree nodes are in memory. */
  weight(): number
  /** Approximate memory of the look-up tables. */
  bytes(): number
}

/** How a search divides the state and the choices. By default, the state splits as `splitsOf` says. */
export interface RowSplits {
  readonly splits?: Splits | undefined
  /** Cuts the choices of an action into ranges, each of which is memoized on its own. By default, they are one range. */
  readonly choiceBounds?: ChoiceBounds | undefined
}

export function newRowModel<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  { splits, choiceBounds }: RowSplits = {},
): RowModel<S> {
  // This validates the model, and freezes its initial state.
  initialState(model)
  const catalogue = newCatalogue(model, splits ?? splitsOf(model))
  const recorder = newReadRecorder(lenderFor(model))
  const constraint = model.constraint && newRowStateChecker(listConstraintTests(model), catalogue, recorder)
  const transitions = newTransitions(model, catalogue, recorder, newStepNumbers(model.actions), {
    choiceBounds,
    constraint,
  })
  const invariants = properties.filter((property): property is Always<S> => property.kind === "always")
  const stepProperties = properties.filter(
    (property): property is AlwaysNext<S> | Sometimes<S> =>
      property.kind === "alwaysNext" || property.kind === "sometimes",
  )
  const stateChecker = newRowStateChecker(invariants, catalogue, recorder)
  const stepChecker = newRowStepChecker(stepProperties, catalogue, recorder, transitions.steps)
  const hashes = { low: 0, high: 0 }
  const enabledSteps = model.actions.map((action) => newRowEnabledSteps(action, catalogue, recorder, transitions.steps))
  const effects = newStepEffects(catalogue, recorder, transitions.steps)

  return {
    model,
    catalogue,
    recorder,
    transitions,
    constraint,
    invariants,
    stateChecker,
    stepProperties,
    stepChecker,
    deadlock: properties.find((property): property is NoDeadlock<S> => property.kind === "noDeadlock"),
    stateOf: newStateOf(catalogue),
    hashes,
    hash(row) {
      const { slots } = catalogue
      let low = 0
      let high = 0
      for (let slot = 0; slot < slots.length; slot += 1) {
        const number = row[slot] as number
        if (number === 0) continue
        const values = slots[slot] as ComponentCatalogue<S>["slots"][number]
        low ^= values.low[number] as number
        high ^= values.high[number] as number
      }
      hashes.low = low
      hashes.high = high
    },
    enabledSteps,
    effects,
    evaluations() {
      const others = enabledSteps.reduce((sum, offer) => sum + offer.evaluations(), effects.evaluations())
      return stateChecker.counts.evaluations + stepChecker.memo.counts.evaluations + others
    },
    weight() {
      const branches = [transitions.memo, stateChecker, stepChecker.memo].reduce(
        (sum, { counts }) => sum + counts.nodes,
        0,
      )
      const others = enabledSteps.reduce((sum, offer) => sum + offer.weight(), effects.weight())
      return catalogue.slots.reduce((sum, { list }) => sum + list.length, branches + others)
    },
    bytes: () => [transitions.memo, stateChecker, stepChecker.memo].reduce((sum, forest) => sum + forest.bytes(), 0),
  }
}
