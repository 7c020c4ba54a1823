// Checks a counterexample again before it is reported. Nothing here uses rows, memos or the graph of states: the steps
// are replayed on plain states, so a bug in the fast search cannot produce a false violation. For a liveness property,
// the counterexample is a path and a loop, and the loop must also be fair.

import { QuorateError } from "../../support/errors.ts"
import { sameData } from "../data.ts"
import { FairnessDebts, newConditionFinder } from "../fairness.ts"
import { isFairIn } from "../healing.ts"
import { countRoots } from "../initial-states.ts"
import { listMembers } from "../leads-to-members.ts"
import type { Action, EnabledStep, Model, Step } from "../model.ts"
import type { AfterHealing, LeadsTo, NoDeadlock, Property, Sometimes, Where } from "../property.ts"
import { askProperty } from "../property-checker.ts"
import { replay } from "../replay.ts"
import type { Violation } from "../report.ts"
import { enabledSteps, listEnabledSteps, take } from "../walk.ts"

/** A violation as the search reports it, before it is confirmed. */
export interface UnconfirmedViolation<S> {
  readonly property: Exclude<Property<S>, Sometimes<S>>
  readonly steps: readonly Step[]
  /** For `afterHealing`: the steps after faults and workload have stopped, and then the loop that repeats forever. */
  readonly healing?: readonly Step[]
  readonly loop?: readonly Step[]
  /** True, also by default, where no shorter way exists. Null where this is unknown. */
  readonly shortest?: true | null
}

/**
 * Replays a violation with the model's own code, without anything that was memoized, and checks it again. So only real
 * violations are reported. Fails with BAD_MODEL where the replay does not violate the property.
 */
export function confirmViolation<S extends object>(model: Model<S>, candidate: UnconfirmedViolation<S>): Violation {
  const { property, steps, healing = [], loop = [] } = candidate
  const run = replay(model, steps)
  if (run.kind === "refused")
    throw notReproducibleError(
      model,
      `step ${run.refusal.index + 1} of the counterexample to ${property.name} is rejected: ${run.refusal.why}`,
    )
  const where = recheck(model, candidate, run.states)
  if (where === null)
    throw notReproducibleError(model, `the violation of ${property.name} does not reproduce on replay`)
  const plain = (all: readonly Step[]) => all.map(({ action, choice }) => ({ action, choice }))
  return {
    property: property.name,
    where,
    steps: plain(steps),
    ...(property.kind === "afterHealing" && { healing: plain(healing) }),
    ...(loop.length > 0 && { loop: plain(loop) }),
    length: steps.length,
    shortest: candidate.shortest === undefined ? true : candidate.shortest,
  }
}

function notReproducibleError<S extends object>({ name }: Model<S>, what: string): QuorateError {
  return new QuorateError(
    "BAD_MODEL",
    `model ${name}: ${what}. An action or property depends on something other than the state and its choice. Find it with --verify`,
  )
}

function recheck<S extends object>(
  model: Model<S>,
  { property, steps, healing = [], loop = [] }: UnconfirmedViolation<S>,
  states: readonly S[],
): Where | null {
  const last = states.at(-1) as S
  switch (property.kind) {
    case "always":
      return property.broken(last)
    case "alwaysNext": {
      const step = steps.at(-1)
      return step === undefined ? null : property.broken(states.at(-2) as S, last, step)
    }
    case "noDeadlock":
      return isStuck(model, property, last) ? {} : null
    case "afterHealing":
      return checkFairRun(model, property, last, { healing, loop })
    case "leadsTo":
      return checkLeadsToRun(model, property, { steps, loop })
  }
}

const changes = <S extends object>(step: EnabledStep<S>, state: S): boolean => !sameData(take(state, step), state)

/** Whether no step changes a state that is not an end. */
export function isStuck<S extends object>(model: Model<S>, { isEnd }: Pick<NoDeadlock<S>, "isEnd">, state: S): boolean {
  return enabledSteps(model, state).every((step) => !changes(step, state)) && !isEnd(state)
}

/**
 * Checks that a fair run violates a property for good after faults and workload have stopped. The run takes the steps of
 * `healing`, then repeats the loop forever; without a loop, nothing must be left to do. Returns null where this is not
 * such a run: a step is not enabled, the loop does not return to its first state, the loop is not fair,
 * or the property holds in the whole loop.
 */
export function checkFairRun<S extends object>(
  model: Model<S>,
  property: AfterHealing<S>,
  from: S,
  { healing, loop }: { readonly healing: readonly Step[]; readonly loop: readonly Step[] },
): Where | null {
  const actions = model.actions.filter(isFairIn(property))
  const alone = { ...model, initial: from, actions }
  const run = replay(alone, [...healing, ...loop])
  if (run.kind === "refused") return null
  const round = run.states.slice(healing.length)
  if (!isFairLoop(actions, round, loop)) return null
  for (const state of round) {
    const where = property.broken(state)
    if (where !== null) return where
  }
  return null
}

/**
 * Checks that a fair run violates a `leadsTo` property. The run takes the steps, and then repeats the loop forever, or stops if there
 * is none. Returns the number of the step since which it waits in vain, or null where this is not such a run.
 */
export function checkLeadsToRun<S extends object>(
  model: Model<S>,
  property: LeadsTo<S>,
  { steps, loop }: { readonly steps: readonly Step[]; readonly loop: readonly Step[] },
): Where | null {
  const run = replay(model, [...steps, ...loop])
  if (run.kind === "refused" || !isFairLoop(model.actions, run.states.slice(steps.length), loop)) return null
  // The index of the initial state in the run: 1 if the run begins in a root, and otherwise 0.
  const first = countRoots(model)
  for (const { where, whenever, eventually } of listMembers(property)) {
    const lastDone = run.states.findLastIndex(
      (state, at) => at < first || askProperty(property, "eventually", () => eventually(state)),
    )
    if (lastDone >= steps.length) continue
    const isTrigger = (state: S, at: number): boolean =>
      whenever === "initially" ? at === first : askProperty(property, "whenever", () => whenever(state))
    const waitingSinceStep = run.states.findIndex((state, at) => at > lastDone && isTrigger(state, at))
    if (waitingSinceStep >= 0) return { ...where, waitingSinceStep }
  }
  return null
}

/** Whether a loop returns to its first state, and may repeat forever. `round` has the states before, between and after its steps. */
function isFairLoop<S extends object>(
  actions: readonly Action<S>[],
  round: readonly S[],
  loop: readonly Step[],
): boolean {
  const conditionOf = newConditionFinder<S>()
  const debts = new FairnessDebts()
  for (const [at, state] of round.entries()) {
    const possible = listEnabledSteps(actions, state).filter((step) => changes(step, state))
    debts.visit(possible.map(conditionOf))
    const taken = possible.find(
      ({ action, choice }) => action === loop[at]?.action && sameData(choice, loop[at].choice),
    )
    if (taken !== undefined) debts.take(conditionOf(taken))
  }
  return sameData(round[0], round.at(-1)) && debts.unmet().length === 0
}
