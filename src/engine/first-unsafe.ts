import type { Model, Step } from "./model.ts"
import type { PropertyChecker } from "./property-checker.ts"
import type { Violation } from "./report.ts"
import { createViolation } from "./violation.ts"
import { findStep, initialState, take } from "./walk.ts"

/**
 * The first of some possible steps that violates a property about states or steps. A run that does not heal may have done so on
 * the way, and then that is what a reader must learn: two leaders, and not that nobody leads in the end.
 */
export function findSafetyViolation<S extends object>(
  model: Model<S>,
  checker: PropertyChecker<S>,
  steps: readonly Step[],
): Violation | undefined {
  let state = initialState(model)
  for (const [index, written] of steps.entries()) {
    const before = state
    const step = findStep(model, state, written)
    if (step === undefined) break
    state = take(before, step)
    const broken = checker.ofStep(before, state, step)
    if (broken !== null) return createViolation(broken, steps.slice(0, index + 1), { shortest: null })
  }
  return undefined
}
