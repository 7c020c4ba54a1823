import { idleRules } from "../../search/idle-rules.ts"
import { planOf } from "../../search/search.ts"
import { spentBy } from "../../search/tally.ts"
import { counted, listed, wrapped } from "../../trace/text.ts"
import type { Io } from "../io.ts"
import type { Outcome } from "./outcome.ts"

/** Input that a check without a violation has not used. */
export interface Unused {
  /** Changed rules on which no step depended, as `--set` takes them, and the runs that were compared to see that. */
  readonly rules: readonly string[]
  readonly comparedRuns: number
  /** Budgets that no step spent. */
  readonly budgets: readonly string[]
}

/** The comparison makes at most so many runs, and repeats an exhaustive search of at most so many states. */
const limits = { runs: 240, states: 50_000 } as const

const hasVisitedAll = ({ report }: Outcome): boolean => report.engine === "exhaustive" && report.bounds.length === 0

export function unusedIn(outcome: Outcome, shouldStop: () => boolean): Unused {
  const { scenario, report, searched } = outcome
  const { rules = [], budgets = [] } = scenario.chosen ?? {}
  const { distinct } = report.states
  const spent = searched?.tally.spent ?? spentBy(scenario.model, report.coverage.actions)
  const runs = Math.max(1, Math.min(limits.runs, report.engine === "random" ? report.runs : distinct))
  const seed = report.engine === "random" ? report.seed : undefined
  const plan = planOf(searched ? scenario : { ...scenario, variations: [] }, { runs, seed })
  const idle = idleRules(plan, rules, hasVisitedAll(outcome) && distinct <= limits.states, shouldStop)
  return {
    rules: idle.map(({ id, value }) => `${id}=${value}`),
    comparedRuns: idle.length === 0 ? 0 : runs,
    budgets: budgets.filter((name) => !spent[name]),
  }
}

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
