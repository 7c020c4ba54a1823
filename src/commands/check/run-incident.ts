// Checks other timings of an incident, and reports them like the random runs of any check.
//
// The "settled" run is the timing in which the cluster settles after each event. All timings are the user's own events,
// so each harm in any of them fails the check, as it does in `replay`. `worst` is a timing that loses more data than the
// settled run, or else one that ends in an outage.

import { isNotice, type Property, type RandomReport, SituationWatch, type Violation } from "../../engine/index.ts"
import { buildRandomReport } from "../../engine/random/count/random-report.ts"
import { readAccepted } from "../../formats/spec/allowed-losses.ts"
import { exceptionIn, selectByNames, withNotices } from "../../formats/spec/property-names.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import { listReleaseBugs } from "../../incidents/judge/findings/known-bugs.ts"
import type { IncidentTrace } from "../../incidents/report/incident-trace.ts"
import { listIncidentValues } from "../../incidents/report/written-values.ts"
import type { TimingFinding, TimingResults } from "../../incidents/timings/search.ts"
import { decide, findTolerance } from "../../report/decide.ts"
import type { Finding } from "../../report/report.ts"
import { selectDemanded } from "../../search/doubts.ts"
import { deriveChance } from "../../search/plan.ts"
import { type KnownBugHit, statesSeenMax } from "../../search/report.ts"
import { cached } from "../../support/collections.ts"
import { formatCount } from "../../support/text.ts"
import { decideOverCandidates, summarise } from "../replay/guesses.ts"
import { negateGoal } from "./goal.ts"
import type { IncidentToCheck } from "./options.ts"
import type { CheckContext, EngineResult } from "./outcome.ts"
import { planSearch } from "./run-mixed.ts"
import { doubtIdleEvents, TimingCounts } from "./timing-counts.ts"
import { toTimingsScenario } from "./trace-events.ts"

/**
 * The cluster of an incident as a scenario. `plan.ample` is that cluster with larger budgets than its events can spend.
 */
export function toIncidentScenario({ incident, property }: IncidentTrace): Scenario {
  const about = `Other timings of the incident's ${formatCount(incident.events.length, "event")}`
  const scenario = toTimingsScenario(incident.plan.ample, about, incident.checksAll ? undefined : property)
  return { ...scenario, chosen: { rules: [], budgets: [], values: listIncidentValues(incident.plan) } }
}

/** Checks the timings of each cluster that the file can stand for. The result shows the first. */
export function runIncidentTimings(scenario: Scenario, context: CheckContext, given: IncidentToCheck): EngineResult {
  const { candidates } = given
  const [first, ...others] = candidates
  // The other candidates are checked first, and with a limited number of timings, so that `--budget` leaves time for
  // each.
  const finite = { ...context, request: { ...context.request, isEndless: false } }
  const later = context.request.goal === undefined ? others : []
  const results = later.map(({ trace }) => runCandidate(toIncidentScenario(trace), finite, trace, given))
  const result = runCandidate(scenario, context, first.trace, given)
  const reports = [decide(result.evidence), ...results.map(({ evidence }) => decide(evidence))] as const
  const { verdict, violations, doubts, notes } = decideOverCandidates(candidates, reports, reports.map(summarise))
  if (verdict !== "undecided") {
    // `violations` begins with those of the first candidate, which `result` has already. The rest occur only in the
    // others.
    const findings = [...result.evidence.findings, ...violations.slice(reports[0].violations.length)]
    return { ...result, evidence: { ...result.evidence, findings, notes } }
  }
  // An undecided check shows no counterexample.
  const { violation: _, ...report } = result.report
  const incident = { ...result.incident, shown: undefined }
  return { ...result, report, incident, evidence: { faults: "given", findings: [], doubts } }
}

function runCandidate(scenario: Scenario, context: CheckContext, settled: IncidentTrace, given: IncidentToCheck) {
  const { request, watch } = context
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
  const { description, options } = settled.incident.plan
  const accepted = readAccepted(description.document, { ...settled, root: options.root })
  const rule = { faults: "given", accepted, strict: request.strict } as const
  const fails = (finding: Finding): boolean => findTolerance(finding, rule) === undefined
  const results = given.searchTimings(settled, {
    selectProperties,
    named,
    fails,
    isGoalSearch: goal !== undefined,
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
  const failing = results.findings.filter(fails)
  const shown = failing.find(({ trace }) => trace === results.worst?.trace) ?? failing[0]
  const trace = shown?.trace ?? settled
  const applicable = selectProperties(trace.config)
  const selected = selectProperties(scenario.config).filter(({ name }) => applicable.some((one) => one.name === name))
  // A harm to a record fails the check whichever properties are selected, so its property is added if it is missing.
  const isMissing = ({ name }: Property<object>): boolean =>
    name === shown?.property && selected.every((one) => one.name !== name)
  const properties = [...selected, ...propertiesByName(system, trace.config).filter(isMissing)]
  const isStopped = watch.stopped() !== undefined
  // All timings have the same events, so the share of the runs with a situation would say nothing. Without
  // `exercisedBy`, the report omits it.
  const uncounted = properties.map(({ exercisedBy: _, ...property }) => property as Property<object>)
  const report = buildRandomReport(uncounted, { seed, statesSeenMax }, shown && toViolation(shown), {
    ...counts.totals(),
    isStopped,
  })
  const others = results.findings.filter((one) => one !== shown)
  const outcome = nameOutcome(results, failing)
  return {
    scenario: withConfig(scenario, trace.config, trace.model),
    changed: shown?.fixes ?? [],
    properties,
    report: withOtherViolations(report, others),
    workers: 1,
    unexercised: situations.listUnexercised(),
    timings: counts.report(),
    incident: { ...results, settled, shown },
    evidence: {
      ...rule,
      findings: [...(shown ? [shown] : []), ...others].map((one) => toCheckFinding(one, properties)),
      doubts: doubtIdleEvents(counts.report()),
      ...(outcome !== undefined && { outcome }),
    },
    ...(goal === undefined && { met: others.flatMap((one) => toKnownBugHit(one, properties) ?? []) }),
  }
}

function nameOutcome({ worst, findings }: TimingResults, failing: readonly TimingFinding[]): string | undefined {
  if (failing.some(({ violation }) => violation !== undefined)) return undefined
  if (worst !== undefined) return "worse"
  return findings.some(({ cause }) => "loss" in cause) ? "allowed-loss" : undefined
}

/**
 * The report, the findings and the saved traces compare violations by identity, so each finding must always get the
 * same object.
 */
const wholeRuns = new WeakMap<TimingFinding, Violation>()

/** A harm that violates no property stands for the whole run, which a saved trace then shows. */
function toViolation(finding: TimingFinding): Violation {
  const { violation, property } = finding
  const { steps } = finding.trace.incident
  return (
    violation ??
    cached(wholeRuns, finding, () => ({ property, where: {}, steps, length: steps.length, shortest: null }))
  )
}

const toCounterexample = (finding: TimingFinding, properties: KnownBugHit["properties"]) => {
  const { config, model } = finding.trace
  return { config, model, properties, violation: toViolation(finding), settings: finding.fixes }
}

function toCheckFinding(finding: TimingFinding, properties: KnownBugHit["properties"]) {
  const { trace: _, timing: __, fixes: ___, violation: ____, ...own } = finding
  return { ...own, counterexample: toCounterexample(finding, properties) }
}

/** A property that some timing violates has not passed. */
const withOtherViolations = (report: RandomReport, others: readonly TimingFinding[]): RandomReport => ({
  ...report,
  properties: report.properties.map((one) =>
    one.verdict === "passed" && others.some(({ property }) => property === one.name)
      ? { ...one, verdict: "not-judged" }
      : one,
  ),
})

function toKnownBugHit(finding: TimingFinding, properties: KnownBugHit["properties"]): KnownBugHit | undefined {
  const { cause, trace } = finding
  const bug = listReleaseBugs(trace).find(({ id }) => cause.kind === "known-bug" && id === cause.id)
  return bug && { id: bug.id, says: bug.says, ...toCounterexample(finding, properties) }
}
