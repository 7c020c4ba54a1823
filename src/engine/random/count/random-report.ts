import type { Property } from "../../property.ts"
import type { RandomReport, Violation } from "../../report.ts"
import { decideOverallVerdict, newBoundHit, reportProperties, type VerdictInput } from "../../verdict.ts"
import type { RunCounts } from "./run-counter.ts"

/** The report of random runs, from their counts. */
export function buildRandomReport<S>(
  properties: readonly Property<S>[],
  { seed, statesSeenMax }: { readonly seed: number; readonly statesSeenMax: number },
  violation: Violation | undefined,
  { runs, steps, depth, distinct, isStopped, isFull, reached, checked, coverage }: RunCounts,
): RandomReport {
  // The verdicts of a property that no run violated: `clean` in general, and `healing` for a liveness property.
  const clean = steps > 0 ? "passed" : isStopped ? "undecided" : "not-judged"
  const hasHealed = properties.some(({ name, kind }) => kind === "afterHealing" && (checked.get(name) ?? 0) > 0)
  const healing = steps > 0 && hasHealed ? "passed" : "not-judged"
  const violations = violation === undefined ? [] : [violation]
  // No run took a step, so no run counts as having checked a safety property.
  const isIdle = clean === "not-judged" && violation === undefined
  const outcome: VerdictInput = { clean, reached, healing, violations, wentOn: false }
  return {
    engine: "random",
    verdict: decideOverallVerdict(properties, outcome),
    states: { distinct, generated: runs + steps },
    depth,
    seed,
    runs,
    steps,
    properties: reportProperties(properties, outcome, ({ name, kind }) =>
      isIdle && kind !== "afterHealing" ? 0 : (checked.get(name) ?? 0),
    ),
    ...(violation && { violation }),
    coverage,
    bounds: [
      ...(isStopped ? [newBoundHit("stopped")] : []),
      ...(isFull ? [newBoundHit("statesSeen", statesSeenMax)] : []),
    ],
  }
}
