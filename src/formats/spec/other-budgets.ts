import { formatPath } from "../../support/problem.ts"
import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { hasOptionalPart, isOptional } from "./optional-part.ts"
import type { Override } from "./overrides.ts"
import type { System } from "./system.ts"

/** For `otherBudgets`: how often the faults and requests that a scenario does not name may happen. */
export function otherBudgets({ data }: SpecDocument, system: System, times: number): readonly Override[] {
  const shape = shapeOf(system.config)
  return keysAt(shape, ["budgets"])
    .map((name) => ["budgets", name])
    .filter((path) => partAt(data, ["config", ...path]) === undefined)
    .filter((path) =>
      isOptional(system, path)
        ? hasOptionalPart(system, partAt(data, ["config"]))
        : shapesAt(shape, path).some((one) => Number(one.default ?? 0) !== times),
    )
    .map((path) => ({ text: `${formatPath(path)}=${times}`, path, value: times }))
}
