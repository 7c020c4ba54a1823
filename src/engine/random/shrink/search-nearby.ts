import type { EnabledStep, Model } from "../../model.ts"
import { initialState, listEnabledSteps } from "../../walk.ts"
import type { RandomSource } from "../generate/picker.ts"
import { newPicker } from "../generate/strategy.ts"
import type { PossibleSteps } from "../walk/walk.ts"
import { countSteps, hasAllSteps, type StepCounts } from "./allowed-steps.ts"
import { dropSteps } from "./delta-debugging.ts"
import { simplerOf } from "./simplify-choices.ts"
import type { FailingTrace, TraceTester } from "./trace-tester.ts"

/** A walk may be this much longer than the best trace, since it is shrunk afterwards. */
const walkLongerBy = 8
/** A trace that is longer than the best one by more than this is not improved, and no walk starts from it. */
const traceLongerBy = 3

/**
 * Looks for other counterexamples near a short one. Where no step of a trace can be removed, a shorter trace needs other
 * steps. So random walks begin like a known trace and then continue freely, without workload that the trace does not need. Those
 * that violate the target with some new step are shrunk too. The random numbers depend only on the trace, so the same trace
 * always shrinks in the same way.
 */
export function searchNearby<S extends object>(
  tester: TraceTester<S>,
  trace: FailingTrace<S>,
  statesMax: number,
  improve: (trace: FailingTrace<S>) => FailingTrace<S>,
): FailingTrace<S> {
  const random = newRandom(trace.steps.length)
  const model = withoutOtherWorkload(tester.model, trace)
  const end = tester.statesMade() + statesMax
  const known = [newKnownTrace(trace)]
  let best = trace
  for (let walks = 0; tester.statesMade() < end && !tester.isOver() && walks < statesMax; walks += 1) {
    const from = known.reduce((least, other) => (other.walks < least.walks ? other : least))
    from.walks += 1
    const other = walkNear(tester, model, from.trace, best.steps.length + walkLongerBy, random)
    if (other === null || isKnown(known, other)) continue
    const dropped = dropSteps(tester, other)
    if (isKnown(known, dropped) || dropped.steps.length > best.steps.length + traceLongerBy) continue
    known.push(newKnownTrace(dropped))
    best = simplerOf(best, improve(dropped))
    if (!isKnown(known, best)) known.push(newKnownTrace(best))
  }
  return best
}

/** A trace from which walks start, and how many did. */
interface KnownTrace<S> {
  readonly trace: FailingTrace<S>
  readonly steps: StepCounts<S>
  walks: number
}

function newKnownTrace<S>(trace: FailingTrace<S>): KnownTrace<S> {
  return { trace, steps: countSteps(trace.steps), walks: 0 }
}

/** Whether a trace has all the steps of a known one. Then it would most likely shrink to that one. */
function isKnown<S>(known: readonly KnownTrace<S>[], trace: FailingTrace<S>): boolean {
  const steps = countSteps(trace.steps)
  return known.some((other) => hasAllSteps(steps, other.steps))
}

function withoutOtherWorkload<S extends object>(model: Model<S>, { steps }: FailingTrace<S>): Model<S> {
  const names = new Set(steps.map(({ action }) => action))
  return { ...model, actions: model.actions.filter(({ kind, name }) => kind !== "workload" || names.has(name)) }
}

function walkNear<S extends object>(
  tester: TraceTester<S>,
  model: Model<S>,
  known: FailingTrace<S>,
  length: number,
  random: RandomSource,
): FailingTrace<S> | null {
  const pick = newPicker(model.actions, "swarm", random, () => {})
  const kept = random.nextInt(0, Math.max(0, known.steps.length - 1))
  const states = [initialState(model), ...known.states.slice(1, kept + 1)]
  const steps: EnabledStep<S>[] = known.steps.slice(0, kept)
  while (steps.length < length) {
    const state = states[steps.length] as S
    const step = pick(possibleStepsIn(model, state))
    if (step === undefined) break
    const after = tester.next(state, step)
    steps.push(step)
    states.push(after)
    const finding = tester.checkStep(state, step)
    if (finding !== null) return finding.kind === "target" ? { steps, states, found: finding } : null
  }
  const finding = tester.checkHealed(states[steps.length] as S)
  return finding?.kind === "target" ? { steps, states, found: finding } : null
}

/** The possible steps of a state, computed action by action when they are needed. */
function possibleStepsIn<S extends object>({ actions }: Model<S>, state: S): PossibleSteps<EnabledStep<S>> {
  const known: (readonly EnabledStep<S>[] | undefined)[] = []
  const of = (action: number): readonly EnabledStep<S>[] => {
    const steps = known[action] ?? listEnabledSteps(actions.slice(action, action + 1), state)
    known[action] = steps
    return steps
  }
  return { many: (action) => of(action).length, one: (action, index) => of(action)[index] as EnabledStep<S> }
}

/** A small random number generator (xorshift32), since shrinking has no seed of its own. */
function newRandom(seed: number): RandomSource {
  let bits = (0x2545f491 ^ Math.imul(seed + 1, 0x9e3779b1)) | 1
  return {
    nextInt(min, max) {
      bits ^= bits << 13
      bits ^= bits >>> 17
      bits ^= bits << 5
      return min + ((bits >>> 0) % (max - min + 1))
    },
  }
}
