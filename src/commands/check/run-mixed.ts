import { computeShardRange } from "../../engine/random/tally.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { createPlan } from "../../search/plan.ts"
import { runSearch } from "../../search/search.ts"
import { formatCount } from "../../support/text.ts"
import { resolvePropertyNames } from "./chosen-properties.ts"
import { negateGoal } from "./goal.ts"
import { isNone } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { newJobPool } from "./threads/run-pool.ts"

/** The strategy `mixed`: random runs in random clusters, and sweeps of a few faults. */
export function runMixed(
  scenario: Scenario,
  { host, settings, request, watch, shards, isSuperseded }: CheckContext,
): EngineResult {
  const { goal, shard, properties: names, isEndless, isSafetyOnly = false } = request
  if (goal !== undefined) negateGoal(scenario, goal)
  const propertyNames = names === undefined ? null : isNone(names) ? [] : resolvePropertyNames(scenario, names)
  const plan = createPlan(scenario, {
    ...request.run,
    seed: settings.seed,
    isEndless,
    isSafetyOnly,
    goal,
    propertyNames,
  })
  if (shard !== undefined) computeShardRange(shard, plan.runs)
  host.prepareRuns?.()
  const pool = newJobPool(host, request, plan)
  let threads: number | undefined
  const searched = runSearch(plan, watch, {
    pool,
    shard,
    results: shards?.results,
    shouldShrink({ violation, trace }, runs) {
      // The caller may need the other threads.
      threads = pool?.close()
      if (isSuperseded?.(violation)) return false
      watch.end()
      const how = trace === undefined ? `after ${formatCount(runs, "run")}` : `by the stored trace ${trace}`
      host.err(`… ${violation.property} is ${goal === undefined ? "violated" : "reached"} ${how}. Shrinking the trace`)
      return true
    },
  })
  const { report, properties } = searched
  const { counterexample, knownDefects: met } = report
  return {
    scenario:
      counterexample === undefined ? scenario : withConfig(scenario, counterexample.config, counterexample.model),
    changed: counterexample?.settings ?? [],
    properties,
    report,
    searched,
    ...(goal === undefined && { met }),
    workers: threads ?? pool?.close() ?? 1,
  }
}
