import { applyOverrides } from "../../formats/spec/overrides.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { blame } from "./mixed/blame.ts"
import { type MetDefect, reportKnownBugHit } from "./mixed/report.ts"
import { createPlan } from "./mixed/search.ts"
import { listFixSettings, newSubjects } from "./mixed/subjects.ts"
import { isNone } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { violationsOf } from "./outcome.ts"
import { runEngine } from "./run-engine.ts"

/** Skips shrinking, because a long trace is enough to attribute a violation to a known bug. */
const noShrinking = { extraRuns: 0, shrinkStatesMax: 0, certifyStatesMax: 0 } as const

/** Runs one engine. Each time it hits a known bug, it fixes that one and begins again. */
export function runBeyondKnownBugs(scenario: Scenario, context: CheckContext): EngineResult {
  const { system, config, knownDefects } = scenario
  const { request, settings, shards, watch } = context
  if (knownDefects.length === 0 || request.goal !== undefined || isNone(request.properties))
    return runEngine(scenario, context)

  function runWith(corrected: readonly string[], options = {}): EngineResult {
    const fixes = listFixSettings(scenario, { drawn: [], corrected })
    const outcome = runEngine(withConfig(scenario, applyOverrides(system, config, fixes)), context, options)
    return { ...outcome, changed: fixes.map(({ text }) => text) }
  }

  // Shards and saved searches belong to one model, so they cannot change it on the way.
  if ([shards, request.shard, request.checkpoint, request.known].some((one) => one !== undefined))
    return runWith(knownDefects.map(({ id }) => id))
  const plan = { ...createPlan(scenario, {}), propertyNames: scenario.allProperties.map(({ name }) => name) }
  const blameContext = { subjects: newSubjects(plan), knownDefects, shouldStop: watch.shouldStop }
  const met: MetDefect[] = []
  for (;;) {
    const corrected = met.map(({ id }) => id)
    const outcome = runWith(corrected, noShrinking)
    const violations = violationsOf(outcome.report).filter(({ property }) => plan.propertyNames.includes(property))
    const blamed = violations.map((violation) =>
      blame(blameContext, { variation: { drawn: [], corrected }, violation }),
    )
    const more = knownDefects.flatMap((one) => {
      const found = blamed.find(({ knownBug }) => knownBug === one.id)
      return found === undefined ? [] : [reportKnownBugHit(plan, blameContext.subjects, one, found)]
    })
    met.push(...more)
    if (more.length > 0) continue
    const mustShrink = outcome.report.violation !== undefined && settings.engine !== "exhaustive" && !watch.shouldStop()
    const shrunk = mustShrink ? runWith(corrected) : outcome
    return { ...(shrunk.report.verdict === outcome.report.verdict ? shrunk : outcome), met }
  }
}
