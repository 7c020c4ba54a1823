// Compares a sample of states with plain execution, to find a user's code that breaks what the engines assume about it.
//
// 1. Each state of the sample comes from plain execution alone, so its keys are in an order that a real run gives them.
// 2. Equal states that code could tell apart count as different. If none is left out, the rows were right for every run.
// 3. The sample is seeded, and its size follows from the counts of the check. So a report does not depend on time or threads.

import { withoutUnbudgetedActions } from "../../budgets.ts"
import { exemptOutside, listConstraintTests, stopOutside } from "../../constraint.ts"
import { countRoots, isRoot } from "../../initial-states.ts"
import { newRowModel, type RowModel } from "../../memo/row-model.ts"
import type { Model } from "../../model.ts"
import type { Property } from "../../property.ts"
import type { SampleReport, Violation } from "../../report.ts"
import { initialState } from "../../walk.ts"
import type { Canonicaliser } from "../parts/canon.ts"
import { checkChoiceIdentity, checkChoicesOf } from "./choice-identity.ts"
import { newImageComparer } from "./compare-image.ts"
import { compareRow } from "./compare-row.ts"
import { SampleFrontier } from "./frontier.ts"
import { newKeptViewCheck } from "./kept-views.ts"
import { listStateTests, newOutcomeFinder } from "./row-outcome.ts"

/**
 * The sample compares one step for so many steps that the check has taken. Comparing a step costs about a hundred
 * times as much as taking it.
 */
const share = 5_000
/** The fewest steps of a sample. They take about a tenth of a second. */
const stepsMin = 600
/**
 * A sample that has compared most of the states that it has found continues up to so many steps, because it may then cover all states.
 */
const stepsToFinish = 1_500
/** A sample has at least so many states, however many steps they have, unless the model has fewer. */
const statesMin = 10
/** One in so many of its first states is also checked for kept views, which runs the code four times. */
const keptViews = { every: 8, among: 40 } as const
/** So many guards cost as much as a step. */
const guardsPerStep = 16

export interface SampleLimits {
  /** The number of steps to compare. */
  readonly steps: number
  /** The states on a path, including the initial one. */
  readonly depth: number
  readonly shouldStop?: () => boolean
}

/** The size of the sample for a check that took so many steps. */
export const sampleStepsFor = (steps: number): number => Math.max(stepsMin, steps / share)

/** Fails with BAD_MODEL, naming the action or the property, where rows and plain states differ, or the symmetry is wrong. */
export function compareSample<S extends object>(
  rowModel: RowModel<S>,
  properties: readonly Property<S>[],
  canon: Canonicaliser | undefined,
  limits: SampleLimits,
): SampleReport {
  const { model, transitions } = rowModel
  const stateTests = [...listConstraintTests(model), ...listStateTests(properties)]
  const outcomeOf = newOutcomeFinder(rowModel, stateTests)
  const compareImages = canon && newImageComparer(rowModel, canon, stateTests, outcomeOf)
  const checkNoViewKept = newKeptViewCheck(rowModel, stateTests)
  const frontier = new SampleFrontier<S>(initialState(model))
  let compared = 0
  let steps = 0
  const hasStepsLeft = (): boolean =>
    compared <= statesMin || steps < limits.steps || (steps < stepsToFinish && 2 * compared > frontier.count)
  while (!frontier.isEmpty && hasStepsLeft() && limits.shouldStop?.() !== true) {
    const one = frontier.take()
    const outcome = outcomeOf(one.row, one.depth >= limits.depth)
    if (compared < keptViews.among && compared % keptViews.every === 1 && outcome.transitions.length > 0)
      checkNoViewKept(one.row)
    for (const next of compareRow(rowModel, stateTests, one, outcome)) {
      checkChoiceIdentity(one.state, next.step, next.state)
      frontier.add(one, next)
    }
    compareImages?.(one.row, outcome)
    compared += 1
    if (!isRoot(one.state)) steps += outcome.transitions.length + transitions.queryCount / guardsPerStep
  }
  return { states: Math.max(0, frontier.distinctTaken - countRoots(model)), isWhole: compared === frontier.count }
}

/** Compares a sample after random runs. If they found a violation, which replays anyway, only its choices are checked. */
export function compareSampleOfRuns<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  { steps, depth, violation }: { readonly steps: number; readonly depth: number; readonly violation?: Violation },
): void {
  if (violation !== undefined) checkChoicesOf(model, violation)
  else if (steps > 0) {
    const judged = exemptOutside(model, properties)
    const rowModel = newRowModel(withoutUnbudgetedActions(stopOutside(model)), judged)
    // The sample goes one state deeper than the runs, because they may have ended early at a step that the rows wrongly lack.
    compareSample(rowModel, judged, undefined, { steps: sampleStepsFor(steps), depth: depth + 1 })
  }
}
