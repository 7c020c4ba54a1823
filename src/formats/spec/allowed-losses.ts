/**
 * The scenario key `allowedLosses`. Some faults violate a property by design, as an unclean election loses acknowledged
 * records. The key lists for each such fault, by the name of its budget, what must not count as a failure. This file
 * validates the key, and wraps the properties so that they make these exemptions.
 */
import * as z from "zod"
import { budgetLeft, isAmong, type Model, type Property, unless } from "../../engine/index.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { type DataPath, type InputProblem, inputError } from "../../support/problem.ts"
import { keysAt, shapeOf } from "../../support/shape.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { exceptionIn, listExceptions } from "./property-names.ts"
import { propertiesByName, type System } from "./system.ts"
import { applyEachAlternative, type Variations } from "./variations.ts"

/** The key `allowedLosses` of a scenario. */
export const allowedLossesSchema = z.record(z.string(), z.array(z.string())).meta({
  description:
    "Faults and requests that violate properties by design, as a map from budget to a list. `affected` exempts only what that fault has cost, such as the records that the winner of an unclean election lacks. A property name skips that property in the rest of the run. `all` means every property, and `except NAME` keeps one checked. The key `automaticUncleanElections` stands for the elections of unclean.leader.election.enable, `staticVoterDiskLosses` for lost disks in a static KRaft quorum, and `recreatedTopics` for topics that are deleted and created again. These three are no budgets, and take only `affected`.",
})

/** By budget: the properties that it may break. */
export type AllowedLosses = Readonly<Record<string, readonly string[]>>

/** The entry that exempts only the records, writes or sessions that a fault has cost. */
const narrowEntry = "affected"

/** Whether the entries of a budget skip no whole property. */
export const isNarrow = (entries: readonly string[]): boolean =>
  entries.includes(narrowEntry) && entries.every((entry) => entry === narrowEntry || exceptionIn(entry) !== undefined)

/** Whether a key of `allowedLosses` stands for events that have no budget of their own. */
export const isUnbudgeted = (key: string): boolean =>
  ["automaticUncleanElections", "staticVoterDiskLosses", "recreatedTopics"].includes(key)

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
    budget: [
      ...keysAt(shapeOf(system.config), ["budgets"]),
      ...Object.keys(system.exemptions ?? {}).filter(isUnbudgeted),
    ],
    property: ["all", ...new Set(properties.filter(({ kind }) => kind !== "sometimes").map(({ name }) => name))],
  }
  const problemOf = (what: keyof typeof valid, name: string, at: DataPath): readonly InputProblem[] => {
    if (valid[what].includes(name)) return []
    const says = `${at.join(".")}: expected a known ${what}, found ${name}${formatSuggestion(name, valid[what])}`
    return [{ ...document.place(at, what === "budget" ? "key" : "value"), says }]
  }
  const problemOfNarrow = (budget: string, at: DataPath): readonly InputProblem[] => {
    const offered = Object.keys(system.exemptions ?? {})
    if (offered.includes(budget) || !valid.budget.includes(budget)) return []
    const others = offered.length === 0 ? "" : `, but only for ${offered.join(", ")}`
    const says = `${at.join(".")}: the model ${system.name} does not define ${narrowEntry} for ${budget}${others}. List the properties instead`
    return [{ ...document.place(at, "value"), says }]
  }
  const problemOfUnbudgeted = (key: string, names: readonly string[]): readonly InputProblem[] => {
    if (!isUnbudgeted(key) || names.length === 0 || isNarrow(names)) return []
    const says = `allowedLosses.${key}: it has no budget, so it cannot skip properties. Write [${narrowEntry}]`
    return [{ ...document.place(["allowedLosses", key], "value"), says }]
  }
  const problems = Object.entries(losses).flatMap(([budget, names]) => [
    ...problemOf("budget", budget, ["allowedLosses", budget]),
    ...problemOfUnbudgeted(budget, names),
    ...names.flatMap((name, index) =>
      name === narrowEntry
        ? problemOfNarrow(budget, ["allowedLosses", budget, index])
        : problemOf("property", exceptionIn(name) ?? name, ["allowedLosses", budget, index]),
    ),
  ])
  if (problems.length > 0) throw inputError("BAD_SPEC", document.file, problems)
}

/** The same properties with their exemptions: each tolerates what a fault has cost, or is skipped once the run has spent a budget. */
export function withAllowedLosses(
  { exemptions = {} }: Pick<System, "exemptions">,
  { initial }: Model<object>,
  properties: readonly Property<object>[],
  losses: AllowedLosses,
): readonly Property<object>[] {
  const allowed = Object.entries(losses).filter(([budget]) => isUnbudgeted(budget) || budgetLeft(initial, budget) > 0)
  return properties.map((given) => {
    const applicable = allowed.filter(([, names]) => !isAmong(given, listExceptions(names)))
    const property = applicable
      .filter(([, names]) => names.includes(narrowEntry))
      .reduce((narrowed, [budget]) => exemptions[budget]?.(narrowed) ?? narrowed, given)
    const budgets = applicable
      .filter(([, names]) => names.includes("all") || isAmong(given, names))
      .map(([name]) => name)
    if (budgets.length === 0) return property
    return unless(property, (state) => budgets.some((name) => budgetLeft(state, name) < budgetLeft(initial, name)))
  })
}
