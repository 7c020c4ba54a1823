import { invariant } from "../../support/errors.ts"
import { withoutUnbudgetedActions } from "../budgets.ts"
import type { EnabledStep, Step } from "../model.ts"
import type { ViolatedProperty } from "../property-checker.ts"
import { replay } from "../replay.ts"
import type { Violation } from "../report.ts"
import { hasEvents } from "../strategies.ts"
import { createViolation } from "../violation.ts"
import { enabledSteps, type RunPath } from "../walk.ts"
import { confirmRun } from "./check/confirm-run.ts"
import { RunHealing } from "./check/run-healing.ts"
import { generateChainRun } from "./generate/chains.ts"
import { newChance, newSeededRandom } from "./generate/chance.ts"
import { generateEventRun } from "./generate/events.ts"
import type { OnTried, RandomSource } from "./generate/picker.ts"
import { generateRaceRun } from "./generate/races.ts"
import { newPicker } from "./generate/strategy.ts"
import type { GeneratedRun, RandomRunContext } from "./run-context.ts"
import { PlainWalk } from "./walk/plain-walk.ts"
import type { ModelWalk } from "./walk/walk.ts"

/** A random run of a model. It ends where it violates a property. */
export interface Run {
  readonly steps: readonly Step[]
  /** The property that the last step, or the healing after it, violates. */
  readonly violation?: Violation
}

/** Receives what happens in runs. After a step, the walk is in the state that the step leads to. */
export interface RunObserver<S extends object> {
  onRun(walk: ModelWalk<S>): void
  onTried: OnTried<S>
  onStep(step: EnabledStep<S>, walk: ModelWalk<S>): void
  /** `checked` names the liveness properties that were not exempt. */
  onHealed(steps: number, checked: readonly string[]): void
  /** Called before each step; true ends the run. */
  shouldStop(): boolean
}

/** The number that decides whether a run is healed also picks one of so many orders for that. */
const healingSeeds = 2 ** 16

/**
 * Makes a random run, and checks each step. One run in `healEvery` is healed at its end, and then `afterHealing` is checked.
 * Such a run has a random length, because later steps often repair by chance what could not have healed on its own.
 * The steps of healing are checked like all others. With a `path`, the run begins in its last state, and adds its steps and its full healing.
 */
export function generateRun<S extends object>(
  context: RandomRunContext<S>,
  random: RandomSource,
  observer: RunObserver<S>,
  path?: RunPath<S>,
): GeneratedRun<S> {
  const { checker, depth, lastRun, strategy } = context
  const walk = context.walks.next(lastRun.steps)
  lastRun.steps = 0
  walk.begin()
  const pick = createPicker(context, walk, random, observer.onTried)
  const lot = checker.endings.length > 0 ? random.nextInt(0, context.healEvery * healingSeeds - 1) : undefined
  const heals = lot !== undefined && lot % context.healEvery === 0
  const length = heals && !hasEvents(strategy) ? random.nextInt(0, depth - 1) : depth - 1
  const steps = [...(path?.steps ?? [])]
  const record = (step: number): void => {
    path?.steps.push(walk.stepOf(step))
    path?.states.push(walk.state())
  }
  if (steps.length > 0) {
    invariant(walk instanceof PlainWalk, "only a plain walk continues a path")
    walk.jumpTo(path?.states.at(-1) as S)
  }
  observer.onRun(walk)
  if (walk.isBroken) return { steps, violation: confirmRun(context, steps, { shortest: steps.length === 0 || null }) }
  // The other strategies need no random healing: they take all steps in a random order, and stop anywhere.
  const chance = heals && hasEvents(strategy) ? newChance(newSeededRandom(lot)) : undefined
  const healing = heals ? new RunHealing(context, walk, chance) : undefined
  while (steps.length < length) {
    if (checker.deadlock !== undefined && isStuck(walk)) {
      const broken = findDeadlock(context, steps)
      if (broken !== null) return { steps, violation: createViolation(broken, steps, { shortest: null }) }
    }
    const number = observer.shouldStop() ? undefined : pick()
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

function createPicker<S extends object>(
  { model, checker: { endings }, strategy, focus = {} }: RandomRunContext<S>,
  walk: ModelWalk<S>,
  random: RandomSource,
  onTried: OnTried<S>,
): () => number | undefined {
  const { actions } = withoutUnbudgetedActions(model)
  if (hasEvents(strategy)) {
    const steps = { events: generateEventRun, races: focus.added ? generateChainRun : generateRaceRun }[strategy](
      walk,
      {
        actions,
        random,
        onTried,
        endings,
        focus,
      },
    )
    return () => steps.next().value
  }
  const pick = newPicker(actions, strategy, random, onTried)
  return () => pick(walk)
}

/** Whether no possible step changes the state. */
function isStuck<S extends object>(walk: ModelWalk<S>): boolean {
  for (const step of walk.all(() => true)) if (walk.changes(step)) return false
  return true
}

/** The deadlock at the end of some steps, unless the state is an end. */
function findDeadlock<S extends object>(
  { model, checker }: RandomRunContext<S>,
  steps: readonly EnabledStep<S>[],
): ViolatedProperty | null {
  const { states } = replay(model, steps)
  const last = states.at(-1) as S
  return checker.deadlock !== undefined && checker.isStuck(enabledSteps(model, last), last)
    ? { property: checker.deadlock.name, where: {} }
    : null
}
