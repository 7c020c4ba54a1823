import { replacedRules } from "../formats/spec/extension.ts"
import type { ClusterBuilder, ClusterSpec } from "./clusters/build.ts"
import { runBoundedSearch } from "./exhaustive/bounded-search.ts"
import { countJobs, newJobs } from "./jobs.ts"
import type { SearchPlan } from "./plan.ts"
import type { BoundedSearchResult, SearchTally } from "./tally.ts"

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

/** A cluster with the originals of some changed rules. */
export function undoRules(
  { chosenRules = [], system }: SearchPlan,
  spec: ClusterSpec,
  rules: readonly string[],
): ClusterSpec {
  const undone = chosenRules.filter(({ id, value }) => rules.includes(`${id}=${value}`))
  return {
    ...spec,
    settings: { ...spec.settings, ...Object.fromEntries(undone.map(({ id, usual }) => [id, usual])) },
    originalRules: replacedRules(system).filter((name) => rules.includes(name)),
  }
}

export function reportChangedRules(
  plan: SearchPlan,
  build: ClusterBuilder,
  { differingRuns = {}, broken }: SearchTally,
  shouldStop: () => boolean,
): readonly ChangedRuleReport[] {
  // A function counts its own differences, in sweeps too.
  const needsSweeps = (rule: string): boolean => broken === null && !replacedRules(plan.system).includes(rule)
  return listChangedRules(plan).map((rule) => ({
    rule,
    runs: differingRuns[rule] ?? 0,
    hasEffect: rule in differingRuns || (needsSweeps(rule) && changesSweeps(plan, build, rule, shouldStop)),
  }))
}

/** Whether one of the plan's exhaustive searches has another number of states with the original rule. */
function changesSweeps(plan: SearchPlan, build: ClusterBuilder, rule: string, shouldStop: () => boolean): boolean {
  const finite: SearchPlan = { ...plan, isEndless: false, withoutTraces: "all" }
  const tasksOf = newJobs(finite, build)
  const fixedBugs = plan.knownDefects.map(({ id }) => id)
  for (let number = 0; number < countJobs(finite) && !shouldStop(); number += 1)
    for (const bounded of tasksOf(number, fixedBugs).filter((task) => "of" in task)) {
      const searchIn = (spec: ClusterSpec): BoundedSearchResult | undefined => {
        const cluster = build(spec)
        return cluster && runBoundedSearch(cluster, bounded, shouldStop).searched
      }
      const changed = searchIn(bounded.spec)
      const original = searchIn(undoRules(plan, bounded.spec, [rule]))
      if (changed === undefined || original === undefined) continue
      const isComparable = changed.steps === original.steps || (changed.isComplete && original.isComplete)
      if (isComparable && changed.states !== original.states) return true
    }
  return false
}
