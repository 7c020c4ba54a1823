import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { coveredBudgetsOf } from "./covered-budgets.ts"
import { hasOptionalPart, isOptional } from "./optional-part.ts"
import { type Override, toOverride } from "./overrides.ts"
import type { System } from "./system.ts"

/**
 * The overrides for the scenario key `otherBudgets`, which gives `times` to each budget that the scenario does not
 * name. A budget that was added to the model later is not covered and gets 0, so that a new fault does not join
 * existing scenarios.
 */
export function otherBudgets({ data }: SpecDocument, system: System, times: number): readonly Override[] {
  const shape = shapeOf(system.config)
  const all = keysAt(shape, ["budgets"])
  const covered = coveredBudgetsOf(system.name) ?? all
  // A budget of the optional part is set only if that part is on. Any other needs an override only if its default
  // differs.
  return all
    .map((name) => toOverride(["budgets", name], covered.includes(name) ? times : 0))
    .filter(({ path }) => partAt(data, ["config", ...path]) === undefined)
    .filter(({ path, value }) =>
      isOptional(system, path)
        ? hasOptionalPart(system, partAt(data, ["config"]))
        : shapesAt(shape, path).some((one) => Number(one.default ?? 0) !== value),
    )
}
