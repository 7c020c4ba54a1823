import { exhaustive, isNotice, type Property, type Report } from "../../engine/index.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { neverReached } from "./goal.ts"

/** Such a loss needs few steps, so a short search finds it or is in vain. */
const statesMax = 20_000

/**
 * An exhaustive search keeps its states small, so its model does not remember what some notices need. Looks for those that it
 * has not seen, in a short search of a model that does.
 */
export function withUnseenNotices(scenario: Scenario, properties: readonly Property<object>[], report: Report): Report {
  const { system, config } = scenario
  const watched = system.watched?.(config)
  if (report.engine !== "exhaustive" || watched === undefined || watched === config) return report
  const known = new Set(report.properties.map(({ name }) => name))
  const unseen = properties.filter((one) => isNotice(one) && !known.has(one.name))
  if (unseen.length === 0) return report
  const goals = unseen.map(({ name }) => neverReached(scenario, name))
  const judged = exhaustive(system.model(watched), goals, { maxStates: statesMax, all: true }).properties
  const found = judged
    .filter(({ verdict }) => verdict === "violated")
    .map(({ name }) => ({ name, kind: "sometimes", verdict: "reached" }) as const)
  return { ...report, properties: [...report.properties, ...found] }
}
