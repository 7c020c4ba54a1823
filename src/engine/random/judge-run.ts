import { QuorateError } from "../../support/errors.ts"
import { firstUnsafe } from "../first-unsafe.ts"
import { type Ending, type Healed, heal } from "../healing.ts"
import { type Broken, judgeEndings } from "../judge.ts"
import type { Step } from "../model.ts"
import { replay } from "../replay.ts"
import { violationOf } from "../violation.ts"
import { enabledSteps } from "../walk.ts"
import { confirmRun } from "./confirm-run.ts"
import type { Run } from "./draw-run.ts"
import type { RunSetup } from "./run-setup.ts"

/** Checks steps that somebody wrote down, as if a random run had taken them. Fails with USAGE where one is not possible. */
export function judgeRun<S extends object>(setup: RunSetup<S>, steps: readonly Step[]): Run {
  const { model, judge, healingStepsMax } = setup
  const run = replay(model, steps)
  if (run.kind === "refused") {
    const { index, why, instead } = run.refusal
    throw new QuorateError("USAGE", `an example cannot run: step ${index + 1}: ${why}; ${instead}`)
  }
  const { states } = run
  const upTo = (length: number, broken: Broken): Run => {
    const taken = steps.slice(0, length)
    return { steps: taken, violation: violationOf(broken, taken, { shortest: length === 0 ? true : null }) }
  }
  for (const [index, state] of states.entries()) {
    const broken =
      index === 0 ? judge.ofState(state) : judge.ofStep(states[index - 1] as S, state, steps[index - 1] as Step)
    if (broken !== null) return upTo(index, broken)
  }
  const last = states.at(-1) as S
  if (judge.deadlock !== undefined && judge.isStuck(enabledSteps(model, last), last))
    return upTo(steps.length, { property: judge.deadlock.name, where: {} })
  const healings = new Map<Ending, Healed<S>>()
  for (const ending of judge.endings) {
    const healed = heal(model, last, healingStepsMax, ending)
    healings.set(ending, healed)
    const violation = firstUnsafe(model, judge, [...steps, ...healed.steps])
    if (violation !== undefined) return { steps: violation.steps, violation }
  }
  const found = judgeEndings(judge, (ending) => healings.get(ending) as Healed<S>)
  if (found === null) return { steps }
  return { steps, violation: confirmRun(setup, steps, { shortest: null, healed: found.healed }, found.broken.property) }
}
