import { propertiesNamed, retrace, type Violation, withWholes } from "../../../engine/index.ts"
import { ruleChoicesIn } from "../../../formats/spec/choices.ts"
import type { KnownDefect } from "../../../formats/spec/known-defects.ts"
import { propertiesByName, type System } from "../../../formats/spec/system.ts"
import { settingsOf, varied } from "../../../formats/spec/variations.ts"
import type { StoredTrace } from "../../../formats/trace/stored.ts"
import { dotted } from "../../../support/problem.ts"
import { partAt } from "../../../support/validate.ts"
import type { Plan } from "./plan.ts"
import { budgetsIn, type Subject, spentIn } from "./subjects.ts"

/** Whether a subject checks the property of a trace, and has the budgets for its faults and requests. */
export function allows({ config, model, properties }: Subject, { property, steps }: StoredTrace): boolean {
  const budgets = budgetsIn(config)
  return (
    propertiesNamed(properties, [property]).some(({ kind }) => kind !== "sometimes") &&
    [...spentIn(model, steps)].every(([name, times]) => times <= (budgets[name] ?? 0))
  )
}

/** Follows a trace. If it names a parent property such as `cluster-heals`, the violation names the part. */
export function replayStored({ model, properties }: Subject, trace: StoredTrace): Violation | undefined {
  const violation = retrace(model, withWholes(properties), trace)
  if (violation === undefined) return undefined
  return propertiesNamed(properties, [trace.property])
    .map(({ name }) => retrace(model, properties, { ...violation, property: name }))
    .find((one) => one !== undefined)
}

/**
 * Whether a bug's trace violates its property in its own cluster, under the rules of another configuration. With the rules of the latest
 * release none does, as a test shows.
 */
export function hasReturned(system: System, trace: StoredTrace, rulesFrom: unknown): boolean {
  const rules = ruleChoicesIn(system, trace.config).filter(
    ({ path }) => partAt(rulesFrom, path) !== partAt(trace.config, path),
  )
  // With another setting, such as for unclean elections, the property may not be guaranteed at all.
  const hasOtherSetting = rules.some(({ path, labels }) => labels?.[String(partAt(trace.config, path))] === "setting")
  if (hasOtherSetting || !trace.name.startsWith("bugs/")) return false
  const values = Object.fromEntries(rules.map(({ id, path }) => [id, partAt(rulesFrom, path)]))
  const config = varied(system, trace.config, settingsOf(values))
  return config !== undefined && retrace(system.model(config), propertiesByName(system, config), trace) !== undefined
}

/**
 * The known bugs that may explain why a trace violates its property. The fix of a current bug often removes an old bug too, and
 * would hide its return. So where it has returned, only the listed bugs of old releases remain.
 */
export function suspectsFor(
  { system, knownDefects }: Plan,
  trace: StoredTrace,
  config: unknown,
): readonly KnownDefect[] {
  if (!hasReturned(system, trace, config)) return knownDefects
  const released = new Map(ruleChoicesIn(system, config).map(({ id, values }) => [id, values[0]]))
  return knownDefects.filter(({ correction }) =>
    correction.some(({ path }) => partAt(config, path) !== released.get(dotted(path))),
  )
}
