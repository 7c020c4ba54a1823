// The control experiment for a violation that was found with a changed rule, and that the fix of a known bug removes.
//
// Such a violation may be that known bug, which Kafka has anyway, or new harm that needs both the bug and the user's
// rule. To tell them apart, this file searches for the same violation under the original rules. If they fail too,
// blame.ts reports the known bug. Otherwise it reports a new violation.

import { type RunFocus, retrace, type Step, sampleRuns, type Violation } from "../../engine/index.ts"
import { hasStoredTrace, readStoredTrace } from "../../formats/trace/stored.ts"
import { type BuiltCluster, type ClusterSpec, countSpentBudgets, type SearchFinding } from "../clusters/build.ts"
import type { SearchContext } from "../context.ts"
import { type BoundedSearch, runBoundedSearch } from "../exhaustive/bounded-search.ts"

/**
 * Limits for the search that checks whether the original rules fail too. It allows only the few faults of one
 * counterexample, so the first round takes about a second. The second round is larger, because giving up too early
 * would blame a harmless rule. It is seldom needed, since a search that finds nothing ends the whole check.
 */
const rounds = [
  { runsFromTrace: 60, freshRuns: 120, evaluationsMax: 10_000, statesMax: 100_000 },
  { runsFromTrace: 300, freshRuns: 600, evaluationsMax: 50_000, statesMax: 300_000 },
] as const

/**
 * Whether the original rules violate the same property in the same cluster, with the same faults. It replays the
 * finding and the bug's stored trace first. Then it searches with random runs and exhaustively, because a harmless rule
 * may elect another leader, so that the same steps need not work.
 */
export function failsWithOriginalRules(
  { build, shouldStop }: SearchContext,
  { spec, violation }: SearchFinding,
  bugId: string,
): boolean {
  const original = build({ ...spec, originalRules: true })
  if (original === undefined) return false
  // Without a changed rule, both are the same model.
  if (original === build(spec)) return true
  if (retrace(original.model, original.properties, violation) !== undefined) return true
  const stored = hasStoredTrace(`bugs/${bugId}`) ? readStoredTrace(`bugs/${bugId}`).steps : []
  if (failsWithSameFaultTypes(original, violation, stored)) return true

  const budgets = Object.fromEntries(countSpentBudgets(original.model, violation.steps))
  const narrowed: ClusterSpec = { ...spec, budgets, originalRules: true }
  const cluster = build(narrowed) ?? original
  const properties = cluster.properties.filter(({ name }) => name === violation.property)
  const favoured = Object.keys(budgets)
  for (const [round, limits] of rounds.entries()) {
    const someRunFails = (runs: number, focus: RunFocus): boolean =>
      sampleRuns(cluster.model, properties, { seed: 1 + round, runs, focus, shouldStop }).violation !== undefined
    if (someRunFails(limits.runsFromTrace, { favoured, opening: violation.steps })) return true
    if (someRunFails(limits.freshRuns, { favoured })) return true
    const bounded: BoundedSearch = { of: "faults", number: 0, spec: narrowed, ...limits }
    const { violation: found, searched } = runBoundedSearch({ ...cluster, properties }, bounded, shouldStop)
    if (found !== undefined) return true
    if (searched?.isComplete) return false
  }
  return false
}

/** Whether the steps of the bug's own trace violate that property in this cluster, without another fault type. */
function failsWithSameFaultTypes(
  { model, properties }: BuiltCluster,
  { property, steps }: Violation,
  stored: readonly Step[],
): boolean {
  const again = retrace(model, properties, { property, steps: stored })
  const spent = countSpentBudgets(model, steps)
  const others = model.actions.filter(({ kind, spends }) => kind === "fault" && spends && !spent.has(spends))
  return again?.steps.every(({ action }) => others.every(({ name }) => name !== action)) === true
}
