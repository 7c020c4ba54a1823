// The loop of one random run: `generate` chooses each step, the `walk` takes it, and `check` confirms what it violates.

import { invariant } from "../../support/errors.ts"
import type { RunPath } from "../walk.ts"
import { confirmRun } from "./check/confirm-run.ts"
import { findDeadlock } from "./check/deadlock.ts"
import { RunHealing } from "./check/run-healing.ts"
import { newStepSource } from "./generate/next-step.ts"
import type { RandomSource } from "./generate/picker.ts"
import { drawRunEnding } from "./generate/run-ending.ts"
import type { GeneratedRun, RandomRunContext, RunObserver } from "./run-context.ts"
import { PlainWalk } from "./walk/plain-walk.ts"
import type { ModelWalk } from "./walk/walk.ts"

/** Makes a random run up to its first violation. With a `path`, it begins in its last state, and adds its steps and its full healing. */
export function generateRun<S extends object>(
  context: RandomRunContext<S>,
  random: RandomSource,
  observer: RunObserver<S>,
  path?: RunPath<S>,
): GeneratedRun<S> {
  const { walks, lastRun } = context
  // The length of the last run tells `walks` whether caching pays, and so which kind of walk to use.
  const walk = walks.next(lastRun.steps)
  lastRun.steps = 0
  walk.begin()
  const nextStep = newStepSource(context, walk, random, observer.onTried)
  const { stepsMax, heals, healingOrder } = drawRunEnding(context, random)
  const steps = [...(path?.steps ?? [])]
  const record = followPath(walk, path)
  observer.onRun(walk)
  // The first state violates a property. Without steps, no trace can be shorter. After a path, that is unknown (null).
  if (walk.isBroken) return { steps, violation: confirmRun(context, steps, { shortest: steps.length === 0 || null }) }

  // A run that will heal takes its steps through `RunHealing`, which notes earlier states to heal from too.
  const healing = heals ? new RunHealing(context, walk, healingOrder) : undefined
  while (steps.length < stepsMax) {
    const deadlock = findDeadlock(context, walk, steps)
    if (deadlock !== undefined) return { steps, violation: deadlock }
    const number = observer.shouldStop() ? undefined : nextStep()
    if (number === undefined) break
    const step = walk.stepOf(number)
    if (healing === undefined) walk.take(number)
    else healing.take(number, steps.length)
    steps.push(step)
    record(number)
    lastRun.steps += 1
    observer.onStep(step, walk)
    if (walk.isBroken) return { steps, violation: confirmRun(context, steps, { shortest: null }) }
  }

  if (healing === undefined) return { steps }
  const { run, healingSteps, checked } = healing.finish(steps, record)
  observer.onHealed(healingSteps, checked)
  return run
}

/** Moves a walk to the end of a path. The result extends the path by a step that the walk has just taken. */
function followPath<S extends object>(walk: ModelWalk<S>, path: RunPath<S> | undefined): (step: number) => void {
  if (path !== undefined && path.steps.length > 0) {
    invariant(walk instanceof PlainWalk, "only a plain walk continues a path")
    walk.jumpTo(path.states.at(-1) as S)
  }
  return (step) => {
    path?.steps.push(walk.stepOf(step))
    path?.states.push(walk.state())
  }
}
