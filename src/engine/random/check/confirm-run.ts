import { QuorateError } from "../../../support/errors.ts"
import type { Step } from "../../model.ts"
import { newCheckerFor, type PropertyChecker, type ViolatedProperty } from "../../property-checker.ts"
import { replay } from "../../replay.ts"
import type { Violation } from "../../report.ts"
import { createViolation, type ViolationDetails } from "../../violation.ts"
import type { CheckedModel } from "../run-context.ts"

/**
 * Replays a run that violated a property, with its healing, and checks its end again. So only real violations are reported.
 * `property` names the violated one, where that is known. Fails with BAD_MODEL where the replay does not violate it.
 */
export function confirmRun<S extends object>(
  { model, properties, checker }: CheckedModel<S>,
  steps: readonly Step[],
  known: ViolationDetails<S>,
  property?: string,
): Violation {
  const run = replay(model, [...steps, ...(known.healed?.steps ?? [])])
  const judgeOfIt = property === undefined ? checker : newCheckerFor(properties, property)
  const broken = run.kind === "refused" ? null : checkLastState(judgeOfIt, run.states, steps.at(-1), known)
  if (broken !== null) return createViolation(broken, steps, known)
  throw new QuorateError(
    "BAD_MODEL",
    `model ${model.name}: a run violated a property, but its replay does not. An action or property depends on something besides the state and its choice. An exhaustive search with --verify finds it`,
  )
}

function checkLastState<S>(
  checker: PropertyChecker<S>,
  states: readonly S[],
  step: Step | undefined,
  known: ViolationDetails<S>,
): ViolatedProperty | null {
  const last = states.at(-1) as S
  // With a healing, callers name the violated property. So this checker has only that property, and only its healing mode.
  if (known.healed !== undefined) return checker.endings[0]?.ofSettled(last) ?? null
  return step === undefined ? checker.ofState(last) : checker.ofStep(states.at(-2) as S, last, step)
}
