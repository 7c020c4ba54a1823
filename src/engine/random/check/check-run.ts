import { QuorateError } from "../../../support/errors.ts"
import { findSafetyViolation } from "../../first-unsafe.ts"
import { type HealingMode, type HealingResult, heal } from "../../healing.ts"
import type { Step } from "../../model.ts"
import { checkAfterHealing, type ViolatedProperty } from "../../property-checker.ts"
import { replay } from "../../replay.ts"
import { createViolation } from "../../violation.ts"
import { enabledSteps } from "../../walk.ts"
import type { Run } from "../run-context.ts"
import type { RunSetup } from "../run-setup.ts"
import { confirmRun } from "./confirm-run.ts"

/** Checks steps that somebody wrote down, as if a random run had taken them. Fails with USAGE where one is not possible. */
export function checkRun<S extends object>(setup: RunSetup<S>, steps: readonly Step[]): Run {
  const { model, checker, healingStepsMax } = setup
  const run = replay(model, steps)
  if (run.kind === "refused") {
    const { index, why, instead } = run.refusal
    throw new QuorateError("USAGE", `an example cannot run: step ${index + 1}: ${why}; ${instead}`)
  }
  const { states } = run
  const upTo = (length: number, broken: ViolatedProperty): Run => {
    const taken = steps.slice(0, length)
    return { steps: taken, violation: createViolation(broken, taken, { shortest: length === 0 ? true : null }) }
  }
  for (const [index, state] of states.entries()) {
    const broken =
      index === 0 ? checker.ofState(state) : checker.ofStep(states[index - 1] as S, state, steps[index - 1] as Step)
    if (broken !== null) return upTo(index, broken)
  }
  const last = states.at(-1) as S
  if (checker.deadlock !== undefined && checker.isStuck(enabledSteps(model, last), last))
    return upTo(steps.length, { property: checker.deadlock.name, where: {} })
  // A step of the healing can violate a safety property. That is reported in preference to a stall.
  const healings = new Map<HealingMode, HealingResult<S>>()
  for (const ending of checker.endings) {
    const healed = heal(model, last, healingStepsMax, ending)
    healings.set(ending, healed)
    const violation = findSafetyViolation(model, checker, [...steps, ...healed.steps])
    if (violation !== undefined) return { steps: violation.steps, violation }
  }
  const found = checkAfterHealing(checker, (ending) => healings.get(ending) as HealingResult<S>)
  if (found === null) return { steps }
  return { steps, violation: confirmRun(setup, steps, { shortest: null, healed: found.healed }, found.broken.property) }
}
