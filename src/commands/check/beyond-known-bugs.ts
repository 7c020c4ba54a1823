// Keeps a known bug from hiding other violations in a search of one cluster. When the search hits a listed bug, that
// bug is fixed in the model, and the search starts again.

import { applyOverrides } from "../../formats/spec/overrides.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { listFixSettings, scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { blame } from "../../search/known-bugs/blame.ts"
import { createPlan } from "../../search/plan.ts"
import { type MetDefect, reportKnownBugHit } from "../../search/report.ts"
import { selectProperties } from "./chosen-properties.ts"
import { isNone } from "./options.ts"
import { type CheckContext, type EngineResult, violationsOf } from "./outcome.ts"
import { listOwnProperties } from "./own-properties.ts"
import { runEngine } from "./run-engine.ts"

/** Skips shrinking, because a long trace is enough to attribute a violation to a known bug. */
const noShrinking = { extraRuns: 0, shrinkStatesMax: 0, certifyStatesMax: 0 } as const

/** Runs one engine. Each time it hits a known bug, it fixes that one and begins again. */
export function runBeyondKnownBugs(scenario: Scenario, context: CheckContext): EngineResult {
  const { system, config, knownDefects } = scenario
  const { request, settings, shards, watch } = context
  if (knownDefects.length === 0 || request.goal !== undefined || isNone(request.properties))
    return runEngine(scenario, context)

  function runWith(fixedBugs: readonly string[], options = {}, properties = request.properties): EngineResult {
    const fixes = listFixSettings(knownDefects, fixedBugs)
    const fixed = withConfig(scenario, applyOverrides(system, config, fixes))
    const outcome = runEngine(fixed, { ...context, request: { ...request, properties } }, options)
    return { ...outcome, changed: fixes.map(({ text }) => text) }
  }

  // Shards and saved searches belong to one model, so they cannot change it on the way.
  if ([shards, request.shard, request.checkpoint, request.known].some((one) => one !== undefined))
    return runWith(knownDefects.map(({ id }) => id))
  const checked = selectProperties(scenario, request.properties)
  const named = checked.filter(({ isConditional }) => !isConditional).map(({ name }) => name)
  const plan = createPlan(scenario, { propertyNames: ["all", ...named] })
  const search = newSearchContext(plan, watch.shouldStop)
  const met: MetDefect[] = []
  for (;;) {
    const fixedBugs = met.map(({ id }) => id)
    const outcome = runWith(fixedBugs, noShrinking)
    const violations = violationsOf(outcome.report).filter(({ property }) =>
      checked.some(({ name }) => name === property),
    )
    const blamed = violations.map((violation) => blame(search, { spec: scenarioSpec(fixedBugs), violation }))
    const more = knownDefects.flatMap((one) => {
      const found = blamed.find(({ knownBug }) => knownBug === one.id)
      return found === undefined ? [] : [reportKnownBugHit(search, one, found)]
    })
    met.push(...more)
    if (more.length > 0) continue
    // No further known bug was hit. Random runs are repeated with the same seed, now with shrinking, to get a short
    // trace.
    const mustShrink = outcome.report.violation !== undefined && settings.engine !== "exhaustive" && !watch.shouldStop()
    const shrunk = mustShrink ? runWith(fixedBugs) : outcome
    const result = { ...(shrunk.report.verdict === outcome.report.verdict ? shrunk : outcome), met }
    if (met.length === 0 || result.report.violation !== undefined) return result
    // The user should learn whether a known bug violates their own properties too. The searches above ended at each
    // bug's first violation, so each of those properties gets a search of its own, without any fix.
    const ownViolations: Record<string, string> = {}
    for (const name of listOwnProperties(scenario, request)) {
      const unfixed = runWith([], noShrinking, [name])
      const { violation } = unfixed.report
      if (violation === undefined) continue
      const { knownBug } = blame(search, { spec: scenarioSpec(), violation })
      if (knownBug === undefined) return { ...unfixed, met }
      ownViolations[name] = knownBug
    }
    return { ...result, ownViolations }
  }
}
