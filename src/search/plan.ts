import type { Property } from "../engine/index.ts"
import type { ChangedRule } from "../formats/spec/chosen.ts"
import { goalToProperty } from "../formats/spec/goal.ts"
import { selectByNames, withNotices } from "../formats/spec/property-names.ts"
import type { Scenario } from "../formats/spec/scenario.ts"
import { propertiesByName, type System } from "../formats/spec/system.ts"

/** Everything that decides what a search does. It is plain data, so that other threads can do a part of it. */
export interface SearchPlanData
  extends Pick<
    Scenario,
    "config" | "propertyNames" | "variations" | "knownDefects" | "unexcusedDefects" | "allowedLosses" | "tracesMaySet"
  > {
  /** The rule choices that differ from the release's. The search is directed at them, and at the replaced rules of its system. */
  readonly chosenRules?: readonly ChangedRule[]
  /** A goal to look for, instead of a violated property. */
  readonly goal?: string | undefined
  /** Whether it leaves out the liveness properties. */
  readonly isSafetyOnly?: boolean
  /** The stored traces that the search does not use. All if it is absent. */
  readonly withoutTraces?: readonly string[] | "all"
  readonly seed: number
  /** The random runs to make before the search goes deeper, or ends. */
  readonly runs: number
  /** States in a run at most. */
  readonly depth: number | undefined
  /** Whether the search continues after those runs, until it is stopped. */
  readonly isEndless: boolean
  /** Whether it may make as many runs again, if the first ones have missed a goal. */
  readonly insistsOnGoals: boolean
}

export interface SearchPlan extends SearchPlanData {
  readonly system: System
}

/** The properties that are checked in a cluster. */
export function selectPlanProperties(plan: SearchPlan, config: unknown): readonly Property<object>[] {
  const { system, propertyNames, knownDefects, unexcusedDefects = [], goal } = plan
  if (goal !== undefined)
    return propertiesByName(system, config).flatMap((one) =>
      one.kind === "sometimes" && one.name === goal ? [goalToProperty(one)] : [],
    )
  const bugs = [...knownDefects, ...unexcusedDefects]
  const selected = selectByNames(system, config, bugs, propertyNames && withNotices(propertyNames, system, config))
  return plan.isSafetyOnly ? selected.filter(({ kind }) => kind !== "afterHealing") : selected
}
