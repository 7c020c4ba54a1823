// Replays a stored counterexample in a cluster of the scenario, as a regression test: if the trace of a fixed bug
// violates its property again, a changed rule may have brought that bug back.

import { propertiesNamed, retrace, type Violation, withParentProperties } from "../../engine/index.ts"
import { ruleChoicesIn } from "../../formats/spec/choices.ts"
import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import { propertiesByName, type System } from "../../formats/spec/system.ts"
import { toOverrides, tryOverrides } from "../../formats/spec/variations.ts"
import type { StoredTrace } from "../../formats/trace/stored.ts"
import { formatPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { type BuiltCluster, budgetsIn, type ClusterSpec, countSpentBudgets } from "../clusters/build.ts"
import { isSafety, type SearchPlan } from "../plan.ts"
import type { FittedTrace } from "./fit.ts"

/** Whether a cluster checks the property of a trace, and has the budgets for its faults and requests. */
export function allowsTrace({ config, model, properties }: BuiltCluster, { property, steps }: StoredTrace): boolean {
  const budgets = budgetsIn(config)
  return (
    propertiesNamed(properties, [property]).some(({ kind }) => kind !== "sometimes") &&
    [...countSpentBudgets(model, steps)].every(([name, times]) => times <= (budgets[name] ?? 0))
  )
}

/** Follows a trace. If it names a parent property such as `cluster-heals`, the violation names the part. */
export function replayStored({ model, properties }: BuiltCluster, trace: StoredTrace): Violation | undefined {
  const violation = retrace(model, withParentProperties(properties), trace)
  if (violation === undefined) return undefined
  return propertiesNamed(properties, [trace.property])
    .map(({ name }) => retrace(model, properties, { ...violation, property: name }))
    .find((one) => one !== undefined)
}

/**
 * Whether a bug's trace violates its property in its own cluster, under the rules of another configuration. With the rules of the latest
 * release none does, as a test shows.
 */
export function hasRegressed(system: System, trace: StoredTrace, rulesFrom: unknown): boolean {
  const rules = ruleChoicesIn(system, trace.config).filter(
    ({ path }) => partAt(rulesFrom, path) !== partAt(trace.config, path),
  )
  // A value with the label `setting` is one that an operator chooses, such as unclean elections. With another setting,
  // the property may not be guaranteed at all.
  const hasOtherSetting = rules.some(({ path, labels }) => labels?.[String(partAt(trace.config, path))] === "setting")
  if (hasOtherSetting || trace.model !== system.name || !trace.name.startsWith("bugs/")) return false
  const values = Object.fromEntries(rules.map(({ id, path }) => [id, partAt(rulesFrom, path)]))
  const config = tryOverrides(system, trace.config, toOverrides(values))
  return config !== undefined && retrace(system.model(config), propertiesByName(system, config), trace) !== undefined
}

/**
 * The known bugs that may explain why a trace violates its property. The fix of a current bug often removes an old bug
 * too, so the return of the old bug would be blamed on the current one. So if the trace's bug has returned, the only
 * suspects are the bugs whose rules differ from the defaults, as those of old releases do.
 */
export function findSuspects(
  { system, knownBugs }: SearchPlan,
  trace: StoredTrace,
  config: unknown,
): readonly KnownBug[] {
  if (!hasRegressed(system, trace, config)) return knownBugs
  // The first value of a rule choice is its default. A bug's `correction` lists the rule choices that fix it.
  const released = new Map(ruleChoicesIn(system, config).map(({ id, values }) => [id, values[0]]))
  return knownBugs.filter(({ correction }) =>
    correction.some(({ path }) => partAt(config, path) !== released.get(formatPath(path))),
  )
}

/**
 * The cluster in which the trace of a bug runs on the release as it is. `slowTimers` are switches for steps that wait
 * for a slow timer, and one that the trace lacks would change how it starts. They are switched off for a safety
 * property, because a violation without those steps is one with them too.
 */
export function toUnfixedSpec({ system, config }: SearchPlan, { spec, trace }: FittedTrace): ClusterSpec {
  const isOn = (one: unknown, key: string): boolean => partAt(one, key.split(".")) === true
  const isOfSafety = propertiesByName(system, config).some((one) => one.name === trace.property && isSafety(one))
  const timers = isOfSafety ? (system.storedTraces?.slowTimers ?? []) : []
  const off = timers.filter((key) => isOn(config, key) && !isOn(trace.config, key)).map((key) => [key, false])
  return { ...spec, settings: { ...spec.settings, ...Object.fromEntries(off) }, fixedBugs: [] }
}
