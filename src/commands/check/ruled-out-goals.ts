import type { Report } from "../../engine/index.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { judgesAll } from "./results.ts"

/**
 * The need of a goal can be met although no run reaches it. A search that has visited every state has proved that the scenario
 * rules such a goal out, so its verdict stands. A goal that the scenario names must still be reached.
 */
export function withoutRuledOutGoals(scenario: Scenario, report: Report): Report {
  if (report.engine !== "exhaustive" || report.verdict !== "unreached" || report.bounds.length > 0) return report
  const { system, config } = scenario
  const asked = system.properties(config).map(({ name }) => name)
  const isRuledOut = report.properties.every(
    ({ name, verdict }) => verdict !== "unreached" || (asked.includes(name) && system.needOf?.(name) !== undefined),
  )
  return isRuledOut && judgesAll({ scenario, properties: scenario.properties })
    ? { ...report, verdict: "holds" }
    : report
}
