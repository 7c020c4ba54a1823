// Random runs can miss the few events that a weak setting does not survive. So no random search passes before it has
// tried those in the scenario's own cluster. They depend on no seed, and `merge` tries them for its shards.

import { findSafetyViolation } from "../../engine/first-unsafe.ts"
import type { Report } from "../../engine/index.ts"
import { newPropertyChecker } from "../../engine/property-checker.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { requireCluster, type SearchFinding, scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { failsSearch, findCauseByDesign } from "../../search/leniency.ts"
import { isSafety } from "../../search/plan.ts"
import { buildCounterexample, type Counterexample } from "../../search/report.ts"
import { shrinkTiming } from "../../search/shrink/shrink.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { planSearch } from "./run-mixed.ts"

/** The result of random runs, with a loss as its counterexample if they have none and a weak setting allows one. */
export function tryWeakSettings<R extends EngineResult>(scenario: Scenario, context: CheckContext, outcome: R): R {
  const { report, searched } = outcome
  const { goal, shard, trace, incident } = context.request
  const isWholeSearch = report.engine === "random" && [goal, shard, trace, incident].every((one) => one === undefined)
  if (!isWholeSearch || report.violation !== undefined || context.watch.stopped() === "interrupted") return outcome
  const counterexample = findLoss(scenario, context, outcome)
  if (counterexample === undefined) return outcome
  const { config, model, settings, violation } = counterexample
  const violate = <T extends Report>(passed: T): T => ({
    ...passed,
    verdict: "violated",
    violation,
    properties: passed.properties.map((one) =>
      one.name === violation.property ? { ...one, verdict: "violated" } : one,
    ),
  })
  return {
    ...outcome,
    scenario: withConfig(scenario, config, model),
    changed: settings,
    report: violate(report),
    ...(searched && { searched: { ...searched, report: { ...violate(searched.report), counterexample } } }),
  }
}

function findLoss(scenario: Scenario, context: CheckContext, { properties }: EngineResult): Counterexample | undefined {
  const { system } = scenario
  const { request, settings, watch } = context
  const causes = system.harms?.listCausesByDesign(scenario.config) ?? {}
  const losses = properties.flatMap(({ name }) => {
    const cause = causes[name]
    return cause?.kind === "weak-setting" && failsSearch(scenario, cause) ? cause.loss : []
  })
  if (losses.length === 0 || request.runWeakScripts === undefined) return undefined
  const search = newSearchContext(planSearch(scenario, context), watch.shouldStop)
  const spec = scenarioSpec()
  const cluster = requireCluster(search.build, spec)
  // A known bug may violate another property earlier in the same steps.
  const ofRecords = cluster.properties.filter(
    (one) => isSafety(one) && (one.name in causes || one.name.startsWith("acknowledged-records-")),
  )
  function failsByDesign(found: SearchFinding): boolean {
    const cause = findCauseByDesign(scenario, requireCluster(search.build, found.spec), found.violation)
    return cause !== undefined && failsSearch(scenario, cause)
  }
  for (const steps of request.runWeakScripts({ ...cluster, system }, losses)) {
    const violation = findSafetyViolation(cluster.model, newPropertyChecker(ofRecords), steps)
    if (violation === undefined || !failsByDesign({ spec, violation })) continue
    const shrunk = shrinkTiming(search, { spec, violation })
    const found = failsByDesign(shrunk) ? shrunk : { spec, violation }
    if (found.violation.length < (settings.depth ?? Number.POSITIVE_INFINITY)) return buildCounterexample(search, found)
  }
  return undefined
}
