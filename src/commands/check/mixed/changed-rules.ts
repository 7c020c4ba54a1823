import { replacedRules } from "../../../formats/spec/extension.ts"
import { countJobs, newJobs } from "./jobs.ts"
import type { SearchPlan } from "./plan.ts"
import { searchCell } from "./search-cell.ts"
import type { ScenarioVariation, SubjectBuilder } from "./subjects.ts"
import type { SearchedCell, SearchTally } from "./tally.ts"

/** What a search saw of a rule that differs from the release's. */
export interface ChangedRuleReport {
  /** `id=value` for a rule choice, or the name of a rule that a function replaces. */
  readonly rule: string
  /** The runs in which the rule and its original disagreed. Directed runs are not counted. */
  readonly runs: number
  /** Also true if they disagreed only elsewhere, such as in a sweep or a stored trace. */
  readonly hasEffect: boolean
}

/** The names of all changed rules, as reports have them. */
export const listChangedRules = ({ chosenRules = [], system }: SearchPlan): readonly string[] => [
  ...chosenRules.map(({ id, value }) => `${id}=${value}`),
  ...replacedRules(system),
]

/** A variation with the originals of some changed rules. */
export function undoRules(
  { chosenRules = [], system }: SearchPlan,
  variation: ScenarioVariation,
  rules: readonly string[],
): ScenarioVariation {
  const undone = chosenRules.filter(({ id, value }) => rules.includes(`${id}=${value}`))
  return {
    ...variation,
    settings: { ...variation.settings, ...Object.fromEntries(undone.map(({ id, usual }) => [id, usual])) },
    originalRules: replacedRules(system).filter((name) => rules.includes(name)),
  }
}

export function reportChangedRules(
  plan: SearchPlan,
  subjects: SubjectBuilder,
  { differingRuns = {}, broken }: SearchTally,
  shouldStop: () => boolean,
): readonly ChangedRuleReport[] {
  // A function counts its own differences, in sweeps too.
  const needsSweeps = (rule: string): boolean => broken === null && !replacedRules(plan.system).includes(rule)
  return listChangedRules(plan).map((rule) => ({
    rule,
    runs: differingRuns[rule] ?? 0,
    hasEffect: rule in differingRuns || (needsSweeps(rule) && changesSweeps(plan, subjects, rule, shouldStop)),
  }))
}

/** Whether one of the plan's exhaustive searches has another number of states with the original rule. */
function changesSweeps(plan: SearchPlan, subjects: SubjectBuilder, rule: string, shouldStop: () => boolean): boolean {
  const finite: SearchPlan = { ...plan, isEndless: false, withoutTraces: "all" }
  const tasksOf = newJobs(finite, subjects)
  const corrected = plan.knownDefects.map(({ id }) => id)
  for (let number = 0; number < countJobs(finite) && !shouldStop(); number += 1)
    for (const cell of tasksOf(number, corrected).filter((task) => "of" in task)) {
      const searchIn = (variation: ScenarioVariation): SearchedCell | undefined => {
        const subject = subjects(variation)
        return subject && searchCell(subject, cell, shouldStop).searched
      }
      const changed = searchIn(cell.variation)
      const original = searchIn(undoRules(plan, cell.variation, [rule]))
      if (changed === undefined || original === undefined) continue
      const isComparable = changed.steps === original.steps || (changed.isComplete && original.isComplete)
      if (isComparable && changed.states !== original.states) return true
    }
  return false
}
