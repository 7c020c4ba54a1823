/**
 * A system can have one optional part: a configuration key, such as `transactions`, whose presence switches a feature
 * on.
 */
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import type { System } from "./system.ts"

/** Whether a path leads into the optional part of a system, or to one of its budgets. */
export const isOptional = ({ optionalPart }: System, [first, second]: DataPath): boolean =>
  optionalPart !== undefined &&
  (first === optionalPart.key || (first === "budgets" && optionalPart.budgets.includes(String(second))))

/** Whether a configuration has the optional part of its system. */
export const hasOptionalPart = ({ optionalPart }: System, config: unknown): boolean =>
  optionalPart !== undefined && partAt(config, [optionalPart.key]) !== undefined

/** Whether a path belongs to a part that a configuration does not have. A value there would switch that part on. */
export const isSwitchedOff = (system: System, config: unknown, path: DataPath): boolean =>
  isOptional(system, path) && !hasOptionalPart(system, config)
