import type { HealingResult } from "./healing.ts"
import type { Step } from "./model.ts"
import type { ViolatedProperty } from "./property-checker.ts"
import type { Violation } from "./report.ts"

/** What is known about a violation besides its steps. */
export interface ViolationDetails<S> {
  readonly shortest: boolean | null
  readonly searchedTo?: number
  readonly shrunkFrom?: number
  readonly path?: string
  readonly healed?: HealingResult<S>
}

/** Builds a violation for a report. Its steps have names and choices only, and do not refer to the model. */
export function createViolation<S>(
  { property, where }: ViolatedProperty,
  steps: readonly Step[],
  { healed, ...known }: ViolationDetails<S>,
): Violation {
  const healing = healed === undefined ? {} : { healing: healed.steps.map(plainStep) }
  const unsettled = healed === undefined || healed.settled ? {} : { unsettledAfter: healed.steps.length }
  return { property, where, steps: steps.map(plainStep), length: steps.length, ...healing, ...unsettled, ...known }
}

function plainStep({ action, choice }: Step): Step {
  return { action, choice }
}
