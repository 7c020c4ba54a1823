import { rangeOf } from "../../engine/random/tally.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { counted } from "../../support/text.ts"
import { propertiesFor } from "./chosen-properties.ts"
import { neverReached } from "./goal.ts"
import { planOf, searchBy } from "./mixed/search.ts"
import type { Outcome, Running } from "./outcome.ts"
import { newJobCrew } from "./threads/run-crew.ts"

/** The strategy `mixed`: random runs in random clusters, and sweeps of a few faults. */
export function runMixed(scenario: Scenario, { host, settings, request, watch, shards }: Running): Outcome {
  const { goal, shard, properties: names, isEndless } = request
  if (goal !== undefined) neverReached(scenario, goal)
  const plan = {
    ...planOf(scenario, { ...request.run, seed: settings.seed, isEndless }),
    ...(names !== undefined && { propertyNames: propertiesFor(scenario, names).map(({ name }) => name) }),
    ...(goal !== undefined && { goal, knownDefects: [] }),
  }
  if (shard !== undefined) rangeOf(shard, plan.runs)
  host.prepareRuns?.()
  const crew = newJobCrew(host, request, plan)
  const searched = searchBy(plan, watch, {
    crew,
    shard,
    results: shards?.results,
    onViolation(property, { runs, broken }) {
      watch.end()
      const how = broken?.trace === undefined ? `after ${counted(runs, "run")}` : `by the stored trace ${broken.trace}`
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
    workers: crew?.close() ?? 1,
  }
}
