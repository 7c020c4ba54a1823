// Runs the default strategy `mixed` of `src/search` for a check, and converts its result.

import { computeShardRange } from "../../engine/random/count/tally.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { createPlan, type SearchPlan } from "../../search/plan.ts"
import type { SearchResult } from "../../search/report.ts"
import { runSearch } from "../../search/search.ts"
import { formatCount } from "../../support/text.ts"
import { resolvePropertyNames } from "./chosen-properties.ts"
import { negateGoal } from "./goal.ts"
import { isNone } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { newJobPool } from "./threads/run-pool.ts"

/** The strategy `mixed`: random runs in random clusters, and sweeps of a few faults. */
export function runMixed(scenario: Scenario, context: CheckContext): EngineResult {
  const { host, request, watch, shards, isSuperseded } = context
  const { goal, shard } = request
  const plan = planSearch(scenario, context)
  // Called only to reject an invalid shard before any work starts.
  if (shard !== undefined) computeShardRange(shard, plan.runs)
  host.prepareRuns?.()
  const pool = newJobPool(host, request, plan)
  const searched = runSearch(plan, watch, {
    pool,
    shard,
    results: shards?.results,
    shouldShrink({ violation, trace }, runs) {
      // The caller may need the other threads.
      pool?.close()
      if (isSuperseded?.(violation)) return false
      watch.end()
      const how = trace === undefined ? `after ${formatCount(runs, "run")}` : `by the stored trace ${trace}`
      host.err(`… ${violation.property} is ${goal === undefined ? "violated" : "reached"} ${how}. Shrinking the trace`)
      return true
    },
  })
  return { ...toEngineResult(scenario, plan, searched), workers: pool?.close() ?? 1 }
}

/** The plan for the options of a check. */
export function planSearch(scenario: Scenario, { settings, request }: CheckContext): SearchPlan {
  const { goal, properties: names, isEndless, isSafetyOnly = false } = request
  // Called only to reject an unknown goal.
  if (goal !== undefined) negateGoal(scenario, goal)
  const propertyNames = names === undefined ? null : isNone(names) ? [] : resolvePropertyNames(scenario, names)
  return createPlan(scenario, { ...request.run, seed: settings.seed, isEndless, isSafetyOnly, goal, propertyNames })
}

/** The result of a search, with the scenario in which its counterexample replays. */
export function toEngineResult(
  scenario: Scenario,
  { goal }: SearchPlan,
  searched: SearchResult,
): Omit<EngineResult, "workers"> {
  const { report, properties } = searched
  const { counterexample, knownBugs: met } = report
  return {
    scenario:
      counterexample === undefined ? scenario : withConfig(scenario, counterexample.config, counterexample.model),
    changed: counterexample?.settings ?? [],
    properties,
    report,
    searched,
    blamed: searched.blamed,
    ...(goal === undefined && { met }),
  }
}
