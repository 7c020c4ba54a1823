import type { Unused } from "../../commands/check/mixed/report.ts"
import type { Outcome } from "../../commands/check/outcome.ts"
import { hasVisitedAll } from "../../commands/check/unused.ts"
import { counted, listed, wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** Warns of each reason why a pass may say less than it seems to. */
export function unusedLines(outcome: Outcome, unused: Unused | undefined, io: Io): readonly string[] {
  if (unused === undefined) return []
  const { rules, comparedRuns, budgets } = unused
  const { report } = outcome
  const { distinct } = report.states
  const names = listed(budgets.map((name) => `budgets.${name}`))
  return [
    rules.length > 0 &&
      `No step depended on ${listed(rules)} in ${counted(comparedRuns, "run")} that were repeated with the usual value. The rule may need other faults.`,
    budgets.length > 0 &&
      `${hasVisitedAll(outcome) ? `No state lets a step spend ${names}` : `No run spent ${names}`}. Another setting or fault may be missing.`,
    report.engine === "random" &&
      report.runs >= 100 &&
      10 * distinct < report.steps &&
      `${counted(report.runs, "run")} saw only ${counted(distinct, "different state")}. Larger budgets would test more than further runs.`,
  ].flatMap((text) => (text === false ? [] : wrapped(`! ${text}`, io.width, "  ", "    ")))
}
