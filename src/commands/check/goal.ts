// Goals are states that a scenario should be able to reach. This file searches for one (`--goal`), decides when an
// unreached goal does not matter, and looks for the notices that an exhaustive search cannot see.

import { type AlwaysNext, exhaustive, isNotice, type Property, type Report, type Verdict } from "../../engine/index.ts"
import { goalToProperty } from "../../formats/spec/goal.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { QuorateError } from "../../support/errors.ts"
import { findNearest, joinTruncated } from "../../support/nearest.ts"
import { checksAllProperties } from "./results.ts"

/** The goal of `--goal` as a property that is violated when the goal is reached. Throws if there is no such goal. */
export function negateGoal(
  { allProperties, system }: Pick<Scenario, "allProperties" | "system">,
  name: string,
): AlwaysNext<object> {
  const goals = allProperties.filter((property) => property.kind === "sometimes")
  const goal = goals.find((one) => one.name === name)
  if (goal !== undefined) return goalToProperty(goal)
  const valid = goals.map((one) => one.name)
  const near = findNearest(name, valid)
  const meant = near === undefined ? `; valid: ${joinTruncated(valid)}` : `; did you mean ${near}?`
  throw new QuorateError("UNKNOWN_PROPERTY", `--goal: expected a goal of ${system.name}, found ${name}${meant}`)
}

/**
 * The verdict of a search for a goal. The engine has checked the negated goal, so its `violated` means that the goal is
 * reached.
 */
export function decideGoalVerdict(
  { verdict }: Pick<Report, "verdict">,
  isStopped: boolean,
): Exclude<Verdict, "violated"> {
  if (verdict === "violated") return "passed"
  return isStopped || verdict === "undecided" ? "undecided" : "unreached"
}

/**
 * A scenario gets each goal whose precondition it meets, but that does not ensure that a run can reach it. If a
 * complete search has missed only such goals, it has proved that the scenario rules them out, so the verdict becomes
 * `holds`. Any other goal must still be reached.
 */
export function withoutRuledOutGoals(scenario: Scenario, report: Report): Report {
  if (report.engine !== "exhaustive" || report.verdict !== "unreached" || report.bounds.length > 0) return report
  const { system, config } = scenario
  const asked = system.properties(config).map(({ name }) => name)
  const isRuledOut = report.properties.every(
    ({ name, verdict }) => verdict !== "unreached" || (asked.includes(name) && system.needOf?.(name) !== undefined),
  )
  return isRuledOut && checksAllProperties({ scenario, properties: scenario.properties })
    ? { ...report, verdict: "holds" }
    : report
}

/** An allowed outcome, such as a lost acks=1 record, takes few steps, so a short search is enough. */
const statesMax = 20_000

/**
 * An exhaustive search keeps its states small, so its model does not remember what some notices need. Looks for those
 * that it has not seen, in a short search of a model that does. `system.watched` gives the configuration of that model.
 */
export function withUnseenNotices(scenario: Scenario, properties: readonly Property<object>[], report: Report): Report {
  const { system, config } = scenario
  const watched = system.watched?.(config)
  if (report.engine !== "exhaustive" || watched === undefined || watched === config) return report
  const known = new Set(report.properties.map(({ name }) => name))
  // A complete search has proved that the other notices cannot occur.
  const isOpen = (name: string): boolean =>
    report.verdict !== "holds" || (system.watchedNotices?.includes(name) ?? true)
  const unseen = properties.filter((one) => isNotice(one) && !known.has(one.name) && isOpen(one.name))
  if (unseen.length === 0) return report
  const goals = unseen.map(({ name }) => negateGoal(scenario, name))
  const judged = exhaustive(system.model(watched), goals, { maxStates: statesMax, all: true }).properties
  const found = judged
    .filter(({ verdict }) => verdict === "violated")
    .map(({ name }) => ({ name, kind: "sometimes", verdict: "reached" }) as const)
  return { ...report, properties: [...report.properties, ...found] }
}
