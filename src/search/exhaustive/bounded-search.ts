// Runs one small exhaustive search as a part of `check`. Its limit counts work and not time, so that the result is the
// same on every machine.

import { exhaustive, type Progress, type Violation } from "../../engine/index.ts"
import { type BuiltCluster, type ClusterSpec, restrictActions, scenarioSpec } from "../clusters/build.ts"
import { isSafety, type SearchPlan } from "../plan.ts"
import type { BoundedSearchResult } from "../tally.ts"

/** One tiny exhaustive search, of a sweep or of the scenario as it is written. */
export interface BoundedSearch {
  readonly of: BoundedSearchResult["of"]
  /** The only actions that run. All if it is absent. */
  readonly actions?: readonly string[] | undefined
  /** Its place in the sweep. */
  readonly number: number
  readonly spec: ClusterSpec
  /** The search goes no deeper once the model's code has run so often. Those runs take most of its time, and states are cheap. */
  readonly evaluationsMax: number
  readonly statesMax: number
}

/**
 * Makes one small exhaustive search. A search that a violation or `shouldStop` has ended does not count as searched. Healing
 * leads far beyond the first levels, so it is checked only where all states of a scenario were visited.
 */
export function runBoundedSearch(
  cluster: BuiltCluster,
  { of, number, actions, evaluationsMax, statesMax: maxStates }: BoundedSearch,
  shouldStop: () => boolean,
): { readonly searched?: BoundedSearchResult; readonly violation?: Violation | undefined } {
  const { model, properties } = restrictActions(cluster, actions)
  const judged = properties.filter(isSafety)
  const ofHealing = properties.filter(({ kind }) => kind === "afterHealing" && of === "scenario")
  if (judged.length + ofHealing.length === 0) return {}
  let level = 0
  /**
   * The evaluations (runs of the model's code) up to the previous level, from which the next level's cost is estimated.
   */
  let before = Number.POSITIVE_INFINITY
  let isSpent = false
  // It ends between two levels, so that its result does not depend on how the engine slices its work.
  const onProgress = ({ depth, evaluations = 0 }: Progress): void => {
    if (depth === level) return
    // In a whole scenario, one more level can cost ten times as much as all before it.
    const growth = of === "scenario" && before > 0 ? Math.max(1, evaluations / before) : 1
    isSpent ||= evaluations * growth > evaluationsMax
    level = depth
    before = evaluations
  }
  const report = exhaustive(model, judged, { maxStates, onProgress, shouldStop: () => isSpent || shouldStop() })
  // `bounds` lists the limits that have cut the search short. `provedDepth` counts states, and a run has one step less.
  const { states, bounds, provedDepth = 1 } = report
  const isComplete = bounds.length === 0
  const heals = report.violation === undefined && isComplete && ofHealing.length > 0
  const { violation } = heals ? exhaustive(model, ofHealing, { maxStates, shouldStop }) : report
  if (violation !== undefined || shouldStop()) return { violation }
  return { searched: { of, number, states: states.distinct, steps: provedDepth - 1, isComplete } }
}

/** The search of the scenario as it is written. With `vary` that cluster is large, and the sweep makes better use of the time. */
export const planShortSearch = ({ variations }: SearchPlan, fixedBugs: readonly string[]): BoundedSearch => ({
  of: "scenario",
  number: 0,
  spec: scenarioSpec(fixedBugs),
  ...(variations.length > 0
    ? { evaluationsMax: 5_000, statesMax: 1_000 }
    : { evaluationsMax: 25_000, statesMax: 100_000 }),
})
