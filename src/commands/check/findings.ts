// Turns what a search has found into findings with their causes, from which `decide` derives the verdict.

import { isNotice, type Violation } from "../../engine/index.ts"
import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import type { Cause, Finding } from "../../report/report.ts"
import { scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { blame } from "../../search/known-bugs/blame.ts"
import { causeOfBug, failsSearch, findCauseByDesign, isInternal } from "../../search/leniency.ts"
import { createPlan } from "../../search/plan.ts"
import type { Counterexample } from "../../search/report.ts"
import { formatCount } from "../../support/text.ts"
import type { CheckFinding } from "./check-finding.ts"
import { type EngineResult, violationsOf } from "./outcome.ts"
import { canLoseData } from "./with-leniency.ts"

/** The violations of the report come first, then the other known bugs, and then the losses by design. */
export function listFindings(outcome: EngineResult, shouldStop: () => boolean): readonly CheckFinding[] {
  const { scenario, report, properties, changed: settings = [], met = [], blamed = {} } = outcome
  const { config, model, knownBugs } = scenario
  const causeOfId = (id: string | undefined): Cause | undefined =>
    knownBugs.filter((bug) => bug.id === id).map(causeOfBug)[0]
  const shown = violationsOf(report).map((violation) =>
    toFinding(
      scenario,
      { config, model, properties, violation, settings },
      causeOfId(blamed[violation.property]) ??
        findCauseByDesign(scenario, { config, model, properties }, violation) ??
        findBug(scenario, scenario.failingBugs ?? [], violation, shouldStop),
    ),
  )
  const others = met.filter(({ id }) => !Object.values(blamed).includes(id))
  return [
    ...shown,
    ...others.map((hit) => toFinding(scenario, hit, causeOfId(hit.id))),
    ...listToleratedLosses(outcome),
  ]
}

function toFinding(scenario: Scenario, counterexample: Counterexample, cause: Cause | undefined): CheckFinding {
  const { property: name, length } = counterexample.violation
  const property = counterexample.properties.find((one) => one.name === name)
  return {
    property: name,
    says: `${name} is violated in ${formatCount(length, "step")}`,
    cause: cause ?? { kind: "within-guarantee" },
    ...(property !== undefined && isInternal(scenario, property) && { isInternal: true }),
    counterexample,
  }
}

/** The finding for a violation of the scenario's own cluster, which another search has found. */
export function explainViolation(scenario: Scenario, violation: Violation): CheckFinding {
  const { config, model, properties, knownBugs, failingBugs = [] } = scenario
  const cause =
    findCauseByDesign(scenario, scenario, violation) ?? findBug(scenario, [...knownBugs, ...failingBugs], violation)
  return toFinding(scenario, { config, model, properties, violation, settings: [] }, cause)
}

function findBug(
  { system, config }: Scenario,
  suspects: readonly KnownBug[],
  violation: Violation,
  shouldStop?: () => boolean,
): Cause | undefined {
  if (violation.property === "no-deadlock" || suspects.length === 0) return undefined
  const plan = createPlan({ system, config, knownBugs: suspects }, { propertyNames: [violation.property] })
  const { knownBug } = blame(newSearchContext(plan, shouldStop), { spec: scenarioSpec(), violation })
  return suspects.filter(({ id }) => id === knownBug).map(causeOfBug)[0]
}

/**
 * The notices that have occurred, and whose cause the search tolerates. A loss that would fail the search is not listed
 * here, because it has a loss property of its own, unless the user has selected other properties.
 */
function listToleratedLosses({ scenario, report, properties }: EngineResult): readonly CheckFinding[] {
  const causes = scenario.system.harms?.listCausesByDesign(scenario.config) ?? {}
  return properties.filter(isNotice).flatMap(({ name, says }) => {
    const cause = causes[name]
    const hasOccurred = report.properties.some((one) => one.name === name)
    return hasOccurred && cause !== undefined && scenario.leniency && !failsSearch(scenario, cause)
      ? { property: name, says, cause }
      : []
  })
}

/** What a pass does not cover: the faults of the scenario that are beyond Kafka's guarantee, and that its file does not name. */
export function describeUncovered(given: Scenario, lenient: Scenario, findings: readonly Finding[]): readonly string[] {
  const { system, config, allowedLosses } = lenient
  const stated = findings.flatMap(({ cause }) => (cause.kind === "beyond-guarantee" ? cause.bound : []))
  const bounds = [...(canLoseData(lenient) ? ["lostDisks"] : []), ...Object.keys(allowedLosses)]
    .filter((key) => !(key in given.allowedLosses))
    .flatMap((key) => system.harms?.causeOfFault(key, config) ?? [])
    .flatMap((cause) => (cause.kind === "beyond-guarantee" && !failsSearch(lenient, cause) ? cause.bound : []))
    .filter((bound) => !stated.includes(bound))
  return bounds.length === 0 ? [] : [`The limits of the guarantee: ${[...new Set(bounds)].join("; ")}.`]
}
