import { computeShardRange } from "../../engine/random/tally.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { createPlan, runSearchPlan } from "../../search/search.ts"
import { formatCount } from "../../support/text.ts"
import { resolvePropertyNames } from "./chosen-properties.ts"
import { negateGoal } from "./goal.ts"
import { isNone } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { newJobPool } from "./threads/run-pool.ts"

/** The runs that look for a violation of safety after a stall. They cover each cluster size and all stored traces, and can be slow in a livelock. */
const safetyRunsMax = 240

/** The strategy `mixed`: random runs in random clusters, and sweeps of a few faults. */
export function runMixed(
  scenario: Scenario,
  { host, settings, request, watch, shards, isSuperseded }: CheckContext,
): EngineResult {
  const { goal, shard, properties: names, isEndless } = request
  if (goal !== undefined) negateGoal(scenario, goal)
  const whole = createPlan(scenario, { ...request.run, seed: settings.seed, isEndless })
  const plan = {
    ...whole,
    ...(names !== undefined && { propertyNames: isNone(names) ? [] : resolvePropertyNames(scenario, names) }),
    ...(request.isSafetyOnly && {
      isSafetyOnly: true,
      insistsOnGoals: false,
      runs: Math.min(whole.runs, safetyRunsMax),
    }),
    ...(goal !== undefined && { goal, knownDefects: [] }),
  }
  if (shard !== undefined) computeShardRange(shard, plan.runs)
  host.prepareRuns?.()
  const crew = newJobPool(host, request, plan)
  let threads: number | undefined
  const searched = runSearchPlan(plan, watch, {
    crew,
    shard,
    results: shards?.results,
    isSuperseded(violation) {
      // The caller may need the other threads.
      threads ??= crew?.close()
      return isSuperseded?.(violation) === true
    },
    onViolation(property, { runs, broken }) {
      watch.end()
      const how =
        broken?.trace === undefined ? `after ${formatCount(runs, "run")}` : `by the stored trace ${broken.trace}`
      host.err(`… ${property} is ${goal === undefined ? "violated" : "reached"} ${how}. Shrinking the trace`)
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
    workers: threads ?? crew?.close() ?? 1,
  }
}
