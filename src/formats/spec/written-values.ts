// The values that a user has written for a cluster and its clients, so that a result can say whether its runs had them.
//
// 1. Each is a value of the resolved configuration, under the model's own key, whatever its spelling was.
// 2. Budgets and rules are left out, because a check reports their use in its own way. So is `prompt`, which the search also sets.
// 3. The values in the file of a bundled scenario are not the user's.

import { existsSync } from "node:fs"
import { join, resolve, sep } from "node:path"
import { sameData } from "../../engine/data.ts"
import { isRecord } from "../../support/collections.ts"
import type { DataPath } from "../../support/problem.ts"
import { shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { ruleChoices } from "./choices.ts"
import { findUnmetCondition } from "./conditions.ts"
import type { GivenSetting } from "./given-settings.ts"
import { covers, type Override, toOverride } from "./overrides.ts"
import { listMemberPaths } from "./shared-defaults.ts"
import type { System } from "./system.ts"

export interface WrittenValue extends Override {
  /** Set if it comes from `--set`, which no alternative of `vary` may contradict. */
  readonly isOverride?: true
}

/** `set` are the overrides among the `given` settings. */
export function listWrittenValues(
  system: System,
  config: unknown,
  { given, set = [] }: { readonly given: readonly GivenSetting[]; readonly set?: readonly Override[] },
): readonly WrittenValue[] {
  const rules = ruleChoices(system).filter(({ path, labels }) => labels?.[String(partAt(config, path))] !== "setting")
  const values = given
    .flatMap(({ sets, value }) => {
      if (sets === undefined) return []
      return sets.includes("*") ? listMemberPaths({ path: sets, value }, config, shapeOf(system.config)) : [sets]
    })
    // A path with a number leads to an item of a list. It is dropped, because a list counts as one value.
    .filter((path) => path[0] !== "budgets" && path[0] !== "prompt" && path.every((key) => typeof key === "string"))
    .filter((path) => partAt(config, path) !== undefined && !rules.some((rule) => covers(rule, path)))
    .map((path): WrittenValue => {
      const value = toOverride(path, summarise(partAt(config, path)))
      return set.some((one) => covers(one, path)) ? { ...value, isOverride: true } : value
    })
  return [...new Map(values.map((one) => [one.text, one])).values()]
}

/** A map is written as one value only in a short form, such as `topics: [orders]`, which gives just its names. */
const summarise = (value: unknown): unknown => (isRecord(value) ? Object.keys(value) : value)

/** Whether a configuration has a value, even if it has no effect there. */
export function containsValue(config: unknown, { path, value }: WrittenValue): boolean {
  const found = partAt(config, path)
  return isRecord(found) && Array.isArray(value)
    ? value.every((name) => Object.hasOwn(found, name))
    : sameData(found, value)
}

/**
 * Why no step reads a value of a configuration, such as "with kraft.grain=log". Two idle values are not reported: one
 * that equals its default, because it asks for nothing, and one that only describes a fault whose budget is 0.
 */
export function explainIdleValue(system: System, config: unknown, { path, value }: WrittenValue): string | undefined {
  if (system.ignoredKeys?.(config).includes(path.join("."))) return "with your other settings"
  const why = findUnmetCondition(system, config, path)
  return why === undefined || why.startsWith("without budgets.") || sameData(value, defaultAt(system, path))
    ? undefined
    : why
}

const defaultAt = ({ config }: System, path: DataPath): unknown => shapesAt(shapeOf(config), path)[0]?.default

/** Whether the runs of a cluster have a value. */
export const usesValue = (system: System, config: unknown, written: WrittenValue): boolean =>
  containsValue(config, written) && explainIdleValue(system, config, written) === undefined

/** `file` is a path, or the name under which a report shows a bundled scenario. */
export function isBundledScenario(file: string, root: string): boolean {
  const path = existsSync(file) ? resolve(file) : resolve(root, file)
  return path.startsWith(resolve(join(root, "spec/scenarios")) + sep) && existsSync(path)
}
