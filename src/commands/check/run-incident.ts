// Checks other timings of an incident, and reports them like the random runs of any check.
//
// The "settled" run is the timing in which the cluster settles after each event. A finding is a property that some
// timing violates. Its `causes` are the known bugs that explain it, and it `isVisible` if a client or an administrator
// sees it. `worst` is a timing that loses more data than the settled run, or else one that ends in an outage.

import { isNotice, type Property, type RandomReport, SituationWatch } from "../../engine/index.ts"
import { buildRandomReport } from "../../engine/random/count/random-report.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import { exceptionIn, selectByNames, withNotices } from "../../formats/spec/property-names.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import type { IncidentTrace } from "../../incidents/load.ts"
import type { Finding, TimingResults } from "../../incidents/timings/search.ts"
import { listIncidentValues } from "../../incidents/written-values.ts"
import { selectDemanded } from "../../search/doubts.ts"
import { deriveChance } from "../../search/plan.ts"
import { type MetDefect, statesSeenMax } from "../../search/report.ts"
import { formatCount } from "../../support/text.ts"
import { negateGoal } from "./goal.ts"
import type { IncidentToCheck } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { planSearch } from "./run-mixed.ts"
import { TimingCounts } from "./timing-counts.ts"
import { toTimingsScenario } from "./trace-events.ts"

/**
 * The cluster of an incident as a scenario. `plan.ample` is that cluster with larger budgets than its events can spend.
 */
export function toIncidentScenario({ incident, property }: IncidentTrace): Scenario {
  const about = `Other timings of the incident's ${formatCount(incident.events.length, "event")}`
  const scenario = toTimingsScenario(incident.plan.ample, about, incident.checksAll ? undefined : property)
  return { ...scenario, chosen: { rules: [], budgets: [], values: listIncidentValues(incident.plan) } }
}

export function runIncidentTimings(scenario: Scenario, context: CheckContext, given: IncidentToCheck): EngineResult {
  const { request, watch } = context
  const { settled, explain } = given
  const { system } = scenario
  const { seed, runs, isEndless, goal, propertyNames } = planSearch(scenario, context)
  const names = propertyNames ?? scenario.propertyNames ?? ["all"]
  const selectProperties = (config: unknown): readonly Property<object>[] =>
    goal === undefined
      ? selectByNames(system, config, [], withNotices(names, system, config)).filter(
          (one) => one.kind !== "sometimes" || isNotice(one),
        )
      : [negateGoal({ system, allProperties: propertiesByName(system, config) }, goal)]
  const own = system.extension?.properties.map(({ name }) => name) ?? []
  const named = goal === undefined ? [...names.filter((one) => exceptionIn(one) === undefined), ...own] : [goal]
  const counts = new TimingCounts(settled)
  const situations = new SituationWatch(selectDemanded(system, selectProperties(settled.config), named))
  const results = given.searchTimings(settled, {
    selectProperties,
    named,
    explain: goal === undefined ? explain : () => [],
    chanceOf: (timing) => deriveChance(seed, "timing", timing),
    goesOn: (tried, findings) => (isEndless || tried < runs) && (goal === undefined || findings.length === 0),
    shouldStop: watch.shouldStop,
    onTiming(run, hashes) {
      counts.add(run, hashes)
      situations.follow(settled.incident.plan.ample.model, run.steps, run.states)
      const { runs: tried, steps, distinct } = counts.totals()
      watch.onProgress({ runs: tried, steps, distinct, generated: tried + steps, depth: 0, frontier: 0 })
    },
  })
  // A user's rule may be what makes a known bug harmful.
  const exemptsKnown = !request.strict && replacedRules(system).length === 0
  const shown = chooseViolation(results, exemptsKnown)
  const trace = shown?.trace ?? settled
  const applicable = selectProperties(trace.config)
  const properties = selectProperties(scenario.config).filter(({ name }) => applicable.some((one) => one.name === name))
  const isStopped = watch.stopped() !== undefined
  // All timings have the same events, so the share of a situation would say nothing.
  const uncounted = properties.map(({ exercisedBy: _, ...property }) => property as Property<object>)
  const report = buildRandomReport(uncounted, { seed, statesSeenMax }, shown?.violation, {
    ...counts.totals(),
    isStopped,
  })
  const known = results.findings.filter(
    (one) => one.causes.length > 0 && one.violation.property !== shown?.violation.property,
  )
  return {
    scenario: withConfig(scenario, trace.config, trace.model),
    changed: shown?.fixes ?? [],
    properties,
    report: withKnownViolations(report, known),
    workers: 1,
    unexercised: situations.listUnexercised(),
    timings: counts.report(),
    incident: { ...results, settled, shown },
    ...(goal === undefined && { met: known.flatMap((one) => toMetDefect(one, properties) ?? []) }),
  }
}

/**
 * Chooses the finding that fails the check: that of the worst timing, or else a visible one, or else one that no known
 * bug explains. With `exemptsKnown`, a known bug that clients do not see fails no check.
 */
function chooseViolation({ findings, worst }: TimingResults, exemptsKnown: boolean): Finding | undefined {
  const ofWorst = findings.find(({ violation }) => violation.property === worst?.violation?.property)
  if (worst?.violation !== undefined && ofWorst !== undefined)
    return { ...ofWorst, ...worst, violation: worst.violation }
  return (
    findings.find(({ isVisible }) => isVisible) ??
    findings.find(({ causes }) => causes.length === 0) ??
    (exemptsKnown ? undefined : findings[0])
  )
}

/** A property that a known bug violates has not passed. */
const withKnownViolations = (report: RandomReport, known: readonly Finding[]): RandomReport => ({
  ...report,
  properties: report.properties.map((one) =>
    known.some(({ violation }) => violation.property === one.name) ? { ...one, verdict: "not-judged" } : one,
  ),
})

function toMetDefect(
  { causes: [cause], trace, violation, fixes }: Finding,
  properties: MetDefect["properties"],
): MetDefect | undefined {
  const { config, model } = trace
  return cause && { id: cause.bug.id, says: cause.bug.says, config, model, properties, violation, settings: fixes }
}
