import type { Model, Step } from "./model.ts"
import type { PropertyChecker } from "./property-checker.ts"
import type { Violation } from "./report.ts"
import { createViolation } from "./violation.ts"
import { findStep, initialState, take } from "./walk.ts"

/**
 * Takes the steps from the initial state, and returns the first violation of a safety property. A run that fails to
 * heal may have violated one on the way, and that is the better report: "two leaders" says more than "no leader in the
 * end".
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
