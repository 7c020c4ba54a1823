import type { EnabledStep } from "../../model.ts"
import { replay } from "../../replay.ts"
import type { Violation } from "../../report.ts"
import { createViolation } from "../../violation.ts"
import { enabledSteps } from "../../walk.ts"
import type { CheckedModel } from "../run-context.ts"
import type { ModelWalk } from "../walk/walk.ts"

/** The violation of `noDeadlock`, if that is checked and a walk is stuck after these steps in a state that is not an end. */
export function findDeadlock<S extends object>(
  { model, checker }: CheckedModel<S>,
  walk: ModelWalk<S>,
  steps: readonly EnabledStep<S>[],
): Violation | undefined {
  if (checker.deadlock === undefined || canMove(walk)) return undefined
  const last = replay(model, steps).states.at(-1) as S
  if (!checker.isStuck(enabledSteps(model, last), last)) return undefined
  return createViolation({ property: checker.deadlock.name, where: {} }, steps, { shortest: null })
}

/** Whether some possible step changes the state. */
function canMove<S extends object>(walk: ModelWalk<S>): boolean {
  for (const step of walk.all(() => true)) if (walk.changes(step)) return true
  return false
}
