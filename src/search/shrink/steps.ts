// The passes of shrinking that keep the cluster, and work on single steps.

import { shrinkByDroppingSteps, shrinkBySearching } from "../../engine/index.ts"
import { requireCluster, type SearchFinding } from "../clusters/build.ts"
import type { SearchContext } from "../context.ts"

/** The states that a pass may make. Blaming and other passes drop steps many times, so they get the quick limit. */
const statesMax = { quick: 2_000, patient: 10_000 } as const

/** A finding without the steps that it does not need. */
export function dropSteps(context: SearchContext, found: SearchFinding, most: number = statesMax.quick): SearchFinding {
  const { build, shouldStop } = context
  const { spec, violation } = found
  const cluster = build(spec)
  return {
    spec,
    violation: cluster ? shrinkByDroppingSteps({ ...cluster, violation, statesMax: most, shouldStop }) : violation,
  }
}

/** `dropSteps` with the higher limit, for the finding that is reported. */
export const dropStepsPatiently = (context: SearchContext, found: SearchFinding): SearchFinding =>
  dropSteps(context, found, statesMax.patient)

/** Looks for a shorter trace with any steps, and tries to prove that there is none. */
export function searchShorterSteps(
  { build, shouldStop }: SearchContext,
  { spec, violation }: SearchFinding,
): SearchFinding {
  const task = { ...requireCluster(build, spec), violation, statesMax: statesMax.patient, shouldStop }
  return { spec, violation: shrinkBySearching(task) }
}
