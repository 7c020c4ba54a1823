// The JSON of `knockout`. `standing` is what the scenario violates without any change. Each entry of `losses` is one
// rule choice with another value, `instead` of the scenario's. In a row, `here` is the search of the user's scenario,
// `small` counts the smaller scenarios that were tried, and `together` has the stored traces that need other changes
// too. `why` is the documented reason why no property notices the change. A gap is a change that violates nothing
// without such a reason, or a property that no change violates.

import { findGaps } from "../../commands/knockout/gaps.ts"
import type { KnockoutResult } from "../../commands/knockout/knockout.ts"
import { formatRuleChange } from "../../commands/knockout/rule-change.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { Report } from "../../report/report.ts"

/** What `knockout --json` prints. */
export function knockoutToJson(scenario: Scenario, settings: RunSettings, found: KnockoutResult, report: Report) {
  const gaps = findGaps(found)
  const { violations: _, ...standing } = found.unchanged
  return {
    ...report,
    scenario: scenario.file,
    model: scenario.system.name,
    engine: settings.engine ?? "random",
    standing,
    properties: found.properties.map(({ name }) => name),
    losses: found.rows.map(({ change, here, isPossible, broken, small, together, why }) => ({
      rule: change.rule.id,
      value: change.value,
      instead: change.instead,
      possible: isPossible,
      runs: here?.runs ?? 0,
      complete: here !== null && !here.isCut,
      smallScenarios: small,
      noticed: broken,
      together: together.map(({ property, length, shortest, file, set }) => ({
        property,
        length,
        shortest,
        file,
        set,
      })),
      unnoticed: broken.length === 0 ? why : null,
    })),
    gaps: {
      losses: gaps.changes.map(({ change }) => formatRuleChange(change)),
      properties: gaps.properties.map(({ name }) => name),
    },
  }
}
