/**
 * Some configuration keys have an effect only together with others, such as a budget that needs a certain level of
 * detail. The schema states these conditions, and this file evaluates them, so that a user can be told that a setting
 * has no effect.
 */
import type { DataPath } from "../../support/problem.ts"
import { type KeyCondition, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { isSwitchedOff } from "./optional-part.ts"
import type { System } from "./system.ts"

/** Why a key has no effect in a configuration, such as "with kraft.grain=log". Undefined if it can have one. */
export function findUnmetCondition(system: System, config: unknown, path: DataPath): string | undefined {
  if (isSwitchedOff(system, config, path)) return `without ${system.optionalPart?.key}`
  const { conditions, description = "" } = shapesAt(shapeOf(system.config), path)[0] ?? {}
  for (const { key, value, isRequired } of conditions ?? readWrittenConditions(description)) {
    const at = resolveKey(system, key, path)
    const found = partAt(config, at)
    const isSo = value === undefined ? Boolean(found) : String(found) === value
    if (isSo && !isRequired) return `with ${at.join(".")}${typeof found === "object" ? "" : `=${found}`}`
    if (!isSo && isRequired) return `without ${at.join(".")}${value === undefined ? "" : `=${value}`}`
  }
  return undefined
}

/** A user's own system can state a condition only in words: "Only with `grain: log`". Ours use `describeKey`. */
export const readWrittenConditions = (description: string): readonly KeyCondition[] =>
  [...description.matchAll(/\b(only|not) with `([\w.]+)(?:: (\w+))?`/gi)].map(([, word = "", key = "", value]) => ({
    key,
    ...(value !== undefined && { value }),
    isRequired: word.toLowerCase() === "only",
  }))

/**
 * The path of the key that a condition names. It is looked up beside the key that has the condition, then in the
 * sections with rule choices, and finally from the root.
 */
function resolveKey({ config, rulesAt = [] }: System, key: string, namedBy: DataPath): DataPath {
  const candidates = [namedBy.slice(0, -1), ...rulesAt].map((part) => [...part, key])
  return candidates.find((path) => shapesAt(shapeOf(config), path).length > 0) ?? key.split(".")
}
