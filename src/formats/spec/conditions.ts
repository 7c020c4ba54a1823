import type { DataPath } from "../../support/problem.ts"
import { shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { isSwitchedOff } from "./optional-part.ts"
import type { System } from "./system.ts"

/** A key's description says when it has an effect: "Only with `grain: log`", "not with `grain: atomic`", "only with `budgets.locks`". */
const condition = /\b(only|not) with `([\w.]+)(?:: (\w+))?`/gi

/**
 * Why a key has no effect in a configuration, such as "with kraft.grain=log". Undefined if it can have one. This reads the
 * key's description, so the reference that users read and the notes cannot disagree.
 */
export function findUnmetCondition(system: System, config: unknown, path: DataPath): string | undefined {
  if (isSwitchedOff(system, config, path)) return `without ${system.optionalPart?.key}`
  const description = shapesAt(shapeOf(system.config), path)[0]?.description ?? ""
  for (const [, word = "", key = "", value] of description.matchAll(condition)) {
    const at = resolveKey(system, key, path)
    const found = partAt(config, at)
    const isSo = value === undefined ? Boolean(found) : String(found) === value
    if (word.toLowerCase() === "not") {
      if (isSo) return `with ${at.join(".")}${typeof found === "object" ? "" : `=${found}`}`
    } else if (!isSo) return `without ${at.join(".")}${value === undefined ? "" : `=${value}`}`
  }
  return undefined
}

/** A key without a dot stands beside the one that names it. For a budget, it is among the rules. */
function resolveKey({ config, rulesAt = [] }: System, key: string, namedBy: DataPath): DataPath {
  const candidates = [namedBy.slice(0, -1), ...rulesAt].map((part) => [...part, key])
  return candidates.find((path) => shapesAt(shapeOf(config), path).length > 0) ?? key.split(".")
}
