// Decides whether random runs use memoized rows (`RowWalk`) or plain states (`PlainWalk`). Rows are faster if the same
// values recur, and slower if most are new. That cannot be known in advance, so this file measures how often the
// model's code runs, and switches between runs. Both walks take the same steps, so only the speed changes.

import { newRowModel } from "../../memo/row-model.ts"
import type { Model } from "../../model.ts"
import type { Property } from "../../property.ts"
import { splitsOf } from "../../splits/infer.ts"
import { countComponents } from "../../splits/split.ts"
import { initialState } from "../../walk.ts"
import { newDistinctStates } from "./distinct-states.ts"
import { PlainWalk } from "./plain-walk.ts"
import { RowWalk } from "./row-walk.ts"
import type { ModelWalk } from "./walk.ts"

/** Chooses the kind of walk for each run, by what the runs before it have shown. */
export interface WalkChooser<S extends object> {
  /** The walk for the next run, given the steps of the last one. */
  next(lastSteps: number): ModelWalk<S>
}

/** Values and branches to remember, at some hundred bytes each. Beyond this, everything is forgotten, and remembered again. */
const weightMax = 2_000_000
/** A model with more components begins with plain states. Remembering seldom pays there, and to try it takes long. */
const componentsMax = 200

/** Remembering pays if, in so many steps, the model's code runs at most `evaluationsMax` times a step on average. */
interface CostCheck {
  readonly steps: number
  readonly evaluationsMax: number
}

/** The check that repeats once rows have passed all checks of a trial. */
const steady: CostCheck = { steps: 2_000, evaluationsMax: 2 }
/** The checks for the first runs. The first one ends the trial early for a model in which nearly everything is new. */
const trial: readonly CostCheck[] = [
  { steps: 250, evaluationsMax: 12 },
  { steps: 1_750, evaluationsMax: 3 },
]
/** For a later start with empty caches: after plain runs, or after the caches were dropped. */
const longTrial: readonly CostCheck[] = [{ steps: 4_000, evaluationsMax: 4 }]

/** Plain runs change to rows when this many steps bring few new values. A model with `valuesMax` of them stays plain. */
const repeating = { steps: 500, newValuesMax: 50, valuesMax: 10_000 } as const

/** A walk, and the decision on the next one after a run of so many steps. */
interface WalkPhase<S extends object> {
  readonly walk: ModelWalk<S>
  after(steps: number): WalkPhase<S> | undefined
}

/** By model: the chooser of the last exploration. Another one with the same properties uses what it remembers. */
const choosers = new WeakMap<object, { readonly properties: readonly unknown[]; readonly chooser: unknown }>()

/** The walk chooser for a model and its properties. What it remembers changes how fast runs are, never what they do. */
export function walkChooserOf<S extends object>(model: Model<S>, properties: readonly Property<S>[]): WalkChooser<S> {
  const known = choosers.get(model)
  const isSame = known?.properties.length === properties.length && known.properties.every((p, i) => p === properties[i])
  if (isSame) return known.chooser as WalkChooser<S>
  const chooser = newWalkChooser(model, properties)
  choosers.set(model, { properties, chooser })
  return chooser
}

/** For a few runs of a model. Remembering would not pay before they are over. */
export function plainWalks<S extends object>(model: Model<S>, properties: readonly Property<S>[]): WalkChooser<S> {
  let walk: ModelWalk<S> | undefined
  return { next: () => (walk ??= new PlainWalk(model, properties)) }
}

function newWalkChooser<S extends object>(model: Model<S>, properties: readonly Property<S>[]): WalkChooser<S> {
  /** A phase with rows. It changes to `otherwise` at the first check that it fails. */
  function overRows(checkpoints: readonly CostCheck[], otherwise: () => WalkPhase<S>): WalkPhase<S> {
    const rowModel = newRowModel(model, properties)
    let steps = 0
    let evaluationsBefore = 0
    let checks = 0
    return {
      walk: new RowWalk(rowModel),
      after(more) {
        steps += more
        const checkpoint = checkpoints[checks] ?? steady
        if (steps < checkpoint.steps) return undefined
        const evaluations = rowModel.evaluations()
        if (evaluations - evaluationsBefore > checkpoint.evaluationsMax * steps) return otherwise()
        steps = 0
        evaluationsBefore = evaluations
        checks += 1
        return rowModel.weight() > weightMax ? overRows(longTrial, otherwise) : undefined
      },
    }
  }

  /** A phase with plain states. Once few values are new, rows get one more trial. */
  function untilValuesRepeat(): WalkPhase<S> {
    const walk = new PlainWalk(model, properties)
    const forGood: WalkPhase<S> = { walk, after: () => undefined }
    const values = newDistinctStates(repeating.valuesMax)
    let steps = 0
    let valuesBefore = 0
    walk.watchValues(values.add)
    return {
      walk,
      after(more) {
        steps += more
        if (steps < repeating.steps) return undefined
        const isRepeating = (values.count() - valuesBefore) / steps <= repeating.newValuesMax / repeating.steps
        steps = 0
        valuesBefore = values.count()
        if (!isRepeating && !values.isFull()) return undefined
        walk.watchValues(null)
        return values.isFull() ? forGood : overRows(longTrial, () => forGood)
      },
    }
  }

  const initial = initialState(model)
  let phase =
    countComponents(splitsOf(model), initial) > componentsMax ? untilValuesRepeat() : overRows(trial, untilValuesRepeat)
  return {
    next(lastSteps) {
      phase = phase.after(lastSteps) ?? phase
      return phase.walk
    },
  }
}
