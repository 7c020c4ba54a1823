import { findIdleChoices } from "../../search/idle-rules.ts"
import type { UnusedCheckInput } from "../../search/report.ts"
import { createPlan } from "../../search/search.ts"
import { sumSpentBudgets } from "../../search/tally.ts"
import type { EngineResult } from "./outcome.ts"

/** The strategy `mixed` compares its own runs. After any other search, the comparison makes at most so many runs, and repeats an exhaustive search of at most so many states. */
const limits = { runs: 240, states: 50_000 } as const

export const hasVisitedAll = ({ report }: EngineResult): boolean =>
  report.engine === "exhaustive" && report.bounds.length === 0

export function findUnusedInput(outcome: EngineResult, shouldStop: () => boolean): UnusedCheckInput {
  const { scenario, report, searched } = outcome
  const { rules = [], budgets = [] } = scenario.chosen ?? {}
  const { distinct } = report.states
  const spent = searched?.tally.spent ?? sumSpentBudgets(scenario.model, report.coverage.actions)
  const unspent = budgets.filter((name) => !spent[name])
  if (searched !== undefined) {
    const { changedRules, runs } = searched.report
    const idle = changedRules.filter(
      ({ rule, hasEffect }) => !hasEffect && rules.some(({ id, value }) => rule === `${id}=${value}`),
    )
    return { rules: idle.map(({ rule }) => rule), comparedRuns: idle.length === 0 ? 0 : runs, budgets: unspent }
  }
  const runs = Math.max(1, Math.min(limits.runs, report.engine === "random" ? report.runs : distinct))
  const seed = report.engine === "random" ? report.seed : undefined
  const plan = createPlan({ ...scenario, variations: [] }, { runs, seed })
  const idle = findIdleChoices(plan, rules, hasVisitedAll(outcome) && distinct <= limits.states, shouldStop)
  return {
    rules: idle.map(({ id, value }) => `${id}=${value}`),
    comparedRuns: idle.length === 0 ? 0 : runs,
    budgets: unspent,
  }
}
