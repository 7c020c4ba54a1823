/**
 * The scenario key `tracesMaySet`. `check` replays the counterexamples that come with the package if they fit the
 * scenario. This key lists the settings in which such a trace may differ from the scenario, such as the broker count.
 */
import * as z from "zod"
import { formatSuggestion } from "../../support/nearest.ts"
import { type DataPath, inputError } from "../../support/problem.ts"
import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { ruleChoices } from "./choices.ts"
import type { ResolvedConfiguration } from "./configuration.ts"
import type { System } from "./system.ts"

/** The key `tracesMaySet` of a scenario. */
export const tracesMaySetSchema = z.array(z.string().min(1)).meta({
  description:
    "Settings, such as `kafka.brokers`, for which a stored trace may use its own value when `check` replays it. `*` stands for any name. By default a trace must fit `config` or an alternative of `vary`.",
})

const overlap = (a: DataPath, b: DataPath): boolean =>
  a.every((key, at) => at >= b.length || key === b[at] || b[at] === "*")

/**
 * The settings that stored traces may bring. Left out are those that a `--set` touches, and those that could bring a feature
 * which the release of a profile lacks. Fails with BAD_SPEC where one is unknown, or would replace a rule or a budget.
 */
export function readTracesMaySet(
  document: SpecDocument,
  keys: readonly string[],
  system: System,
  { set, profile }: ResolvedConfiguration,
): readonly string[] {
  if (keys.length === 0) return []
  const shape = shapeOf(system.config)
  const reserved = [
    ["budgets"],
    [...(system.profileAt ?? []), "profile"],
    ...ruleChoices(system).map(({ path }) => path),
  ]

  function validateKey(key: string): string | undefined {
    const path = key.split(".")
    if (shapesAt(shape, path).length === 0)
      return `expected a known setting, found ${key}${formatSuggestion(path.at(-1) ?? "", keysAt(shape, path.slice(0, -1)))}`
    return reserved.some((one) => overlap(one, path))
      ? `${key} would replace the scenario's rules or budgets. Remove it`
      : undefined
  }

  const problems = keys.flatMap((key, index) => {
    const says = validateKey(key)
    return says === undefined
      ? []
      : { ...document.place(["tracesMaySet", index]), says: `tracesMaySet.${index}: ${says}` }
  })
  if (problems.length > 0) throw inputError("BAD_SPEC", document.file, problems)
  // `set` has the overrides of `--set`, and `newerFeatures` has the settings that only later releases have.
  const fixed = [...set, ...(profile === undefined ? [] : (system.newerFeatures ?? []))]
  return keys.filter((key) => !fixed.some(({ path }) => overlap(path, key.split("."))))
}
