import { groupBy } from "../../../src/support/collections.ts"
import type { OptionalPropertyFinding } from "../types.ts"
import type { FaultKindOf, FinishedRun, PropertyOf } from "./finished-run.ts"

/* Adds up what the runs of a check have shown about the properties that the user has not enabled. */

type FindingOf<Run extends FinishedRun> = OptionalPropertyFinding<PropertyOf<Run>, FaultKindOf<Run>>

/**
 * What one run has shown about one optional property. A run can have several, such as one for each crash. `after` has
 * the faults that preceded it, and `line` is the last error in the log of an instance that has crashed.
 */
export type OptionalObservation<Run extends FinishedRun> = Pick<
  FindingOf<Run>,
  "property" | "outcome" | "says" | "after" | "line"
>

/** The most certain outcome comes first in a report. */
const outcomes = ["violated", "suspected", "expected", "unjudged"] as const

/** One finding for each property and outcome. Its example is the observation that needed the fewest faults. */
export function summarizeObservations<Run extends FinishedRun>(
  byRun: readonly (readonly OptionalObservation<Run>[])[],
): readonly FindingOf<Run>[] {
  const all = byRun.flatMap((observations, run) => observations.map((observation) => ({ ...observation, run })))
  const fewestFaultsFirst = all.toSorted((one, other) => one.after.length - other.after.length)
  const groups = groupBy(fewestFaultsFirst, ({ property, outcome }) => `${property} ${outcome}`)
  const findings = [...groups.values()].map((same) => {
    const [{ run: _run, ...example }] = same
    const singleFaults = new Set(same.flatMap(({ after }) => (after.length === 1 ? after : [])))
    return {
      ...example,
      alsoAfter: [...singleFaults].filter((kind) => !example.after.includes(kind)),
      runs: new Set(same.map(({ run }) => run)).size,
      passedRuns: byRun.length,
      option: `--property ${example.property}`,
    }
  })
  return findings.sort((one, other) => outcomes.indexOf(one.outcome) - outcomes.indexOf(other.outcome))
}
