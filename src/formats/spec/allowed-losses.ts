import * as z from "zod"
import { budgetLeft, type Model, type Property, propertiesNamed, unless } from "../../engine/index.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { type DataPath, type InputProblem, inputError } from "../../support/problem.ts"
import { keysAt, shapeOf } from "../../support/shape.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { propertiesByName, type System } from "./system.ts"
import { applyEachAlternative, type Variations } from "./variations.ts"

/** The key `allowedLosses` of a scenario. */
export const allowedLossesSchema = z.record(z.string(), z.array(z.string())).meta({
  description:
    "Faults and requests that violate properties by design, as a map from budget to property names. Once a run has used that budget, those properties are no longer checked in it. `all` means every property, and `except NAME` keeps one checked.",
})

/** By budget: the properties that it may break. */
export type AllowedLosses = Readonly<Record<string, readonly string[]>>

/** The property in an entry `except NAME`. Unlike a list of names, `all` with exceptions also covers properties that `--set` adds. */
const exceptionIn = (entry: string): string | undefined => /^except (?!all$)(.+)/.exec(entry)?.[1]

/** Fails with BAD_SPEC where a budget or a property does not exist. */
export function checkAllowedLosses(
  document: SpecDocument,
  losses: AllowedLosses,
  system: System,
  config: unknown,
  variations: Variations,
): void {
  if (Object.keys(losses).length === 0) return
  const properties = applyEachAlternative(system, config, variations).flatMap((one) => propertiesByName(system, one))
  const valid = {
    budget: keysAt(shapeOf(system.config), ["budgets"]),
    property: ["all", ...new Set(properties.filter(({ kind }) => kind !== "sometimes").map(({ name }) => name))],
  }
  const problemOf = (what: keyof typeof valid, name: string, at: DataPath): readonly InputProblem[] => {
    if (valid[what].includes(name)) return []
    const says = `${at.join(".")}: expected a known ${what}, found ${name}${formatSuggestion(name, valid[what])}`
    return [{ ...document.place(at, what === "budget" ? "key" : "value"), says }]
  }
  const problems = Object.entries(losses).flatMap(([budget, names]) => [
    ...problemOf("budget", budget, ["allowedLosses", budget]),
    ...names.flatMap((name, index) =>
      problemOf("property", exceptionIn(name) ?? name, ["allowedLosses", budget, index]),
    ),
  ])
  if (problems.length > 0) throw inputError("BAD_SPEC", document.file, problems)
}

/** The same properties, but a property is not checked once the run has spent a budget that may violate it. */
export function withAllowedLosses(
  { initial }: Model<object>,
  properties: readonly Property<object>[],
  losses: AllowedLosses,
): readonly Property<object>[] {
  const allowed = Object.entries(losses).filter(([budget]) => budgetLeft(initial, budget) > 0)
  return properties.map((property) => {
    const isAmong = (names: readonly string[]): boolean => propertiesNamed([property], names).length > 0
    const budgets = allowed
      .filter(([, names]) => names.includes("all") || isAmong(names))
      .filter(([, names]) => !isAmong(names.flatMap((one) => exceptionIn(one) ?? [])))
      .map(([name]) => name)
    if (budgets.length === 0) return property
    return unless(property, (state) => budgets.some((name) => budgetLeft(state, name) < budgetLeft(initial, name)))
  })
}
