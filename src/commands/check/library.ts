import type { Scenario } from "../../formats/spec/scenario.ts"
import { storyText } from "../../formats/trace/story-text.ts"
import { invariant, QuorateError } from "../../support/errors.ts"
import { check } from "./check.ts"
import type { SearchReport } from "./mixed/report.ts"
import type { SearchOptions } from "./mixed/search.ts"
import { givenSettings } from "./options.ts"

/**
 * The search of `quorate check`. It draws clusters, kinds of faults and events within what the scenario allows, goes on after
 * each known defect, and shrinks the first other violation. The same scenario and options give the same report.
 */
export function search(scenario: Scenario, options: SearchOptions = {}): SearchReport {
  const { runs, seed, depth, isEndless = false, properties: ownProperties, shouldStop = () => false } = options
  const run = givenSettings({ engine: "random", strategy: "mixed", runs, seed, depth })
  const { searched, unused } = check(
    scenario,
    { run, isEndless, ownProperties, deadlock: false, strict: false, search: {} },
    { err() {}, status() {}, now: () => 0, isInterrupted: shouldStop, memory: () => ({ used: 0, limit: 1 }) },
    { show: (progress) => options.onProgress?.(progress), end() {} },
  )
  invariant(searched, "the strategy mixed gives its report")
  return { ...searched.report, ...(unused && { unused }) }
}

/**
 * `search` inside a test. Throws with the story of a violation that belongs to no known defect. Also throws where no run took a
 * step. It does not ask for goals; the report that it returns has them.
 */
export function assertScenario(scenario: Scenario, options: SearchOptions = {}): SearchReport {
  const report = search(scenario, options)
  if (report.counterexample === undefined) {
    if (report.steps > 0) return report
    throw new QuorateError(
      "USAGE",
      `assertScenario judged nothing: no run of ${scenario.file} took a step. Give it budgets`,
    )
  }
  const { model, properties, settings, violation } = report.counterexample
  const says = properties.find(({ name }) => name === violation.property)?.says
  const lines = [
    `Property ${violation.property} is violated: ${says}`,
    ...(settings.length === 0 ? [] : [`With these settings: ${settings.join(" ")}`]),
    storyText(model, violation),
    `To see it again: ${JSON.stringify({ seed: report.seed })}`,
  ]
  throw new Error(lines.join("\n"))
}
