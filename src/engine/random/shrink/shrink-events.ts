import { isPlainRecord } from "../../../support/collections.ts"
import { sameData, toCanonicalJson } from "../../data.ts"
import { runSchedule } from "../../fair-schedule.ts"
import type { Action, EnabledStep, Step } from "../../model.ts"
import { initialState, listEnabledSteps } from "../../walk.ts"
import { newChance, newSeededRandom } from "../generate/chance.ts"
import type { FailingTrace, ShrinkFinding, TraceTester } from "./trace-tester.ts"

/** The outline of a run. Its steps run where they are possible. After each, the free protocol actions run until they settle. */
interface Script {
  readonly steps: readonly Step[]
  readonly free: readonly string[]
}

/** Protocol steps between two steps of a script. While other actions are held back, a client may retry forever. */
const settlingMax = 40

/** A random variation frees a share of the protocol's actions. It omits few events, because the violation may need them. */
const freedShares = [0, 0.3, 0.6]
const omitProbability = 0.05

/**
 * Shrinks a counterexample by its events: faults, requests and recoveries. Removing an event derails the protocol steps that follow
 * it, so the steps whose timing does not matter are generated again. The tester's model may deliver more messages at once than
 * the model of `steps`. If that loses the violation, random variations of the script look for it, up to the tester's limit.
 */
export function shrinkEvents<S extends object>(
  tester: TraceTester<S>,
  steps: readonly Step[],
  seed: number,
): FailingTrace<S> | null {
  const { actions } = tester.model
  const chance = newChance(newSeededRandom(seed))
  const protocol = actions.filter(({ kind }) => kind === "protocol").map(({ name }) => name)
  // Copies, because steps are told apart by identity.
  const known = steps.filter(({ action }) => actions.some(({ name }) => name === action)).map((step) => ({ ...step }))
  const events = known.filter(({ action }) => !protocol.includes(action))
  let script: Script = { steps: known, free: [] }
  let trace = runScript(tester, script)

  /**
   * Removes some steps from the script, and lets more protocol actions run freely. The change is kept if the target is
   * still violated.
   */
  function attempt(omitted: readonly Step[], freed: readonly string[]): void {
    const changed = { steps: script.steps.filter((step) => !omitted.includes(step)), free: [...script.free, ...freed] }
    const result = runScript(tester, changed)
    if (result === null) return
    script = changed
    trace = result
  }

  // An attempt can end without a step, so the tester's limit alone does not bound this loop.
  for (let tries = 0; trace === null && tries <= tester.statesMade() && !tester.isOver(); tries += 1) {
    const share = chance.pick(freedShares)
    attempt(
      events.filter((_, at) => at === tries % events.length || chance.happens(omitProbability)),
      protocol.filter(() => chance.happens(share)),
    )
  }
  if (trace === null) return null
  for (const name of protocol) if (known.some(({ action }) => action === name) && !tester.isOver()) attempt([], [name])
  // A crash and its restart can only go together.
  for (const size of [2, 1])
    for (let at = events.length - size; at >= 0 && !tester.isOver(); at -= 1) attempt(events.slice(at, at + size), [])
  return trace
}

/** Runs a script, and lets the whole protocol settle at the end. Null unless that violates the target. */
function runScript<S extends object>(tester: TraceTester<S>, script: Script): FailingTrace<S> | null {
  const { actions } = tester.model
  const free = actions.filter(({ name }) => script.free.includes(name))
  let state = initialState(tester.model)
  let found = null as ShrinkFinding<S>
  const states = [state]
  const steps: EnabledStep<S>[] = []

  function take(step: EnabledStep<S>): boolean {
    const after = tester.next(state, step)
    if (sameData(after, state)) return false
    found = tester.checkStep(state, step)
    state = after
    states.push(after)
    steps.push(step)
    return true
  }

  function settle(among: readonly Action<S>[]): void {
    const keyOf = ({ action, choice }: Step): string => `${action} ${toCanonicalJson(choice)}`
    runSchedule(
      { possible: () => listEnabledSteps(among, state), keyOf, take, isDone: () => found !== null },
      settlingMax,
    )
  }

  for (const wanted of script.steps) {
    const step = found === null ? findNearestStep(actions, state, wanted) : undefined
    if (step !== undefined && take(step)) settle(free)
  }
  found ??= tester.checkHealed(state)
  settle(actions.filter(({ kind }) => kind === "protocol"))
  return found?.kind === "target" ? { steps, states, found } : null
}

/** The same step, or one that differs in one of several fields: without an earlier fault, another broker may be the controller. */
function findNearestStep<S>(
  actions: readonly Action<S>[],
  state: S,
  { action, choice }: Step,
): EnabledStep<S> | undefined {
  const possible = listEnabledSteps(
    actions.filter(({ name }) => name === action),
    state,
  )
  const fields = isPlainRecord(choice) ? Object.entries(choice) : []
  const isNear = ({ choice: other }: Step): boolean =>
    fields.length > 1 &&
    isPlainRecord(other) &&
    fields.filter(([key, value]) => !sameData(other[key], value)).length === 1
  return possible.find((step) => sameData(step.choice, choice)) ?? possible.find(isNear)
}
