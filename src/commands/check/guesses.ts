// Checks a scenario with each plausible value of an omitted setting, because a verdict must not rest on a guess.

import { selectByNames } from "../../formats/spec/property-names.ts"
import { doubtGuess } from "../../formats/spec/resolve-cluster.ts"
import { type Scenario, withConfig } from "../../formats/spec/scenario.ts"
import { decideOverGuesses, markOf } from "../../report/decide.ts"
import type { CheckOptions } from "./options.ts"
import type { CheckResult } from "./outcome.ts"

/**
 * Calls `checkOne` for each value of the scenario's guess, and divides the time limit among them. `isFirst` marks the
 * check of the scenario's own value. Only that one uses shards and saved searches, which belong to one model.
 */
export function checkOverGuesses(
  scenario: Scenario,
  request: CheckOptions,
  checkOne: (scenario: Scenario, request: CheckOptions, isFirst: boolean) => CheckResult,
): CheckResult {
  const { guess, system, knownBugs, propertyNames } = scenario
  const triesOthers = [request.incident, request.shard].every((one) => one === undefined)
  const configs = triesOthers ? (guess?.listOtherConfigs?.() ?? []) : []
  if (guess === undefined || configs.length === 0) return checkOne(scenario, request, true)
  const shared = { ...request, budget: request.budget && request.budget / (configs.length + 1) }
  const first = checkOne(scenario, shared, true)
  if (first.stopped === "interrupted") return first
  const others = configs.map((config) => {
    const properties = selectByNames(system, config, knownBugs, propertyNames)
    const other = { ...withConfig(scenario, config), properties }
    return checkOne(other, { ...shared, checkpoint: undefined, known: undefined }, false)
  })
  const all = [first, ...others] as const
  const seconds = all.reduce((sum, one) => sum + one.seconds, 0)
  const decided = decideOverGuesses(all, () => doubtGuess(guess, all.map(describeResult)))
  if (decided === first) return { ...first, seconds }
  // An undecided check shows no counterexample.
  const shown = all.find(({ report }) => report.violation === undefined) ?? first
  return {
    ...shown,
    verdict: decided.verdict,
    violations: [],
    doubts: [...decided.doubts.slice(0, 1), ...shown.doubts],
    seconds,
  }
}

function describeResult({ verdict, outcome, violations: [violation] }: CheckResult): string {
  if (violation !== undefined) return violation.says
  if (outcome === "reached") return "the goal is reached"
  return markOf(verdict) === "✓" ? "no property is violated" : `the check is ${verdict}`
}
