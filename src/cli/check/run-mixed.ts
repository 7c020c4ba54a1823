import { mapped } from "../../collections.ts"
import { rangeOf } from "../../engine/random/tally.ts"
import { planOf, searchBy } from "../../search/search.ts"
import { type Scenario, withConfig } from "../../spec/scenario.ts"
import { counted } from "../../trace/text.ts"
import { propertiesFor } from "./chosen-properties.ts"
import { neverReached } from "./goal.ts"
import { newJobCrew } from "./job-crew.ts"
import type { Outcome, Running } from "./outcome.ts"
import { resultIn } from "./shard-json.ts"

/** The strategy `mixed`: the search of `src/search`. */
export function runMixed(scenario: Scenario, { io, settings, request, watch, shards }: Running): Outcome {
  const { goal, shard, properties: names } = request
  if (goal !== undefined) neverReached(scenario, goal)
  const plan = {
    ...planOf(scenario, { ...request.run, seed: settings.seed, isEndless: request.isEndless }),
    ...(names !== undefined && { propertyNames: propertiesFor(scenario, names).map(({ name }) => name) }),
    ...(goal !== undefined && { goal, knownDefects: [] }),
  }
  if (shard !== undefined) rangeOf(shard, plan.runs)
  io.prepareRuns?.()
  const crew = newJobCrew(io, request, plan)
  const searched = searchBy(plan, watch, {
    ...{ crew, shard, results: shards && mapped(shards, resultIn) },
    onViolation(property, { runs }) {
      watch.end()
      io.err(
        `… ${property} is ${goal === undefined ? "broken" : "reached"} after ${counted(runs, "run")}. Shortening the trace`,
      )
    },
  })
  const { report, properties } = searched
  const { counterexample, knownDefects: met } = report
  return {
    scenario:
      counterexample === undefined ? scenario : withConfig(scenario, counterexample.config, counterexample.model),
    ...{ changed: counterexample?.settings ?? [], properties, report, searched },
    ...(goal === undefined && { met }),
    workers: crew?.close() ?? 1,
  }
}
