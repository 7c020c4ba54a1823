// Combines the shrinking passes of this folder into two stages. The quick stage is cheap enough for several
// counterexamples, and the thorough one is for the one that is reported. Limits count states and not time, so a trace
// always shrinks to the same result.

import type { EnabledStep } from "../../model.ts"
import type { Violation } from "../../report.ts"
import { confirmRun } from "../check/confirm-run.ts"
import type { CheckedModel } from "../run-context.ts"
import { type AllowedSteps, onlyStepsOf, withoutOtherFaults } from "./allowed-steps.ts"
import { cutWhereUnhealed, dropPairs, dropSteps, shorterOf } from "./delta-debugging.ts"
import { searchFrom } from "./local-search.ts"
import { searchNearby } from "./search-nearby.ts"
import { simplerOf, simplifyChoices } from "./simplify-choices.ts"
import type { FailingTrace, TraceTester } from "./trace-tester.ts"

/** A trace after shrinking. */
export interface ShrunkTrace<S> {
  readonly trace: FailingTrace<S>
  /** The tester rejects every trace of up to so many steps. */
  readonly searchedTo: number
}

/** The states that each search may make. The tester limits their sum. */
const statesMax = {
  reorder: 6_000,
  everyShorterTrace: 12_000,
  shortCut: 2_000,
  nearby: 20_000,
  shortCutNearby: 1_000,
} as const

/** The quick part: removes steps, reorders the rest, and takes short cuts. */
export function shrinkQuickly<S extends object>(
  tester: TraceTester<S>,
  steps: readonly EnabledStep<S>[],
): FailingTrace<S> | null {
  const whole = tester.test(steps)
  if (whole === null) return null
  const dropped = reorder(tester, dropSteps(tester, cutWhereUnhealed(tester, whole)))
  return reorder(tester, takeShortCuts(tester, dropped, statesMax.shortCut))
}

/**
 * The thorough part, for a trace that is already short. It searches all shorter traces within a limit, which finds a shortest
 * one or proves that there is none. Beyond the limit it looks for other counterexamples nearby. Then it simplifies the steps.
 */
export function shrinkThoroughly<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): ShrunkTrace<S> {
  const { trace: best, searchedTo } = searchShorter(tester, trace)
  if (isShortest(best, searchedTo)) return { trace: simplifyChoices(tester, best), searchedTo }
  const improve = (other: FailingTrace<S>) => takeShortCuts(tester, reorder(tester, other), statesMax.shortCutNearby)
  const nearby = searchNearby(tester, dropPairs(tester, best), statesMax.nearby, improve)
  return { trace: simplifyChoices(tester, takeShortCuts(tester, nearby, statesMax.shortCut)), searchedTo }
}

/** The violation of a shrunk trace, with what is known about shorter ones. */
export function confirmShrunk<S extends object>(
  checked: CheckedModel<S>,
  { trace, searchedTo }: ShrunkTrace<S>,
  isThorough: boolean,
  shrunkFrom: number,
): Violation {
  const { broken, healed } = trace.found
  // The tester heals each state in one order. A shorter trace may stall in another one, which only an exhaustive search tries. So for a
  // stall nothing is proved, not even for the trace without steps, which -1 expresses.
  const provedTo = healed === undefined ? searchedTo : -1
  const known = {
    shortest: isShortest(trace, provedTo) ? true : null,
    ...(isThorough && { searchedTo: Math.max(0, Math.min(provedTo, trace.steps.length - 1)) }),
    shrunkFrom,
    ...(healed && { healed }),
  }
  return confirmRun(checked, trace.steps, known, broken.property)
}

/** Whether all shorter traces were searched. */
const isShortest = <S extends object>({ steps }: FailingTrace<S>, searchedTo: number): boolean =>
  searchedTo >= steps.length - 1

/** The shortest trace made of the steps of this one. Of several, the one with the fewest faults. */
function reorder<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  const allowedSteps = onlyStepsOf(tester.model, trace.steps)
  const limits = { allowedSteps, stepsMax: trace.steps.length, statesMax: statesMax.reorder }
  const { path } = searchFrom(tester, trace.states[0] as S, limits)
  return path === null ? trace : simplerOf(trace, tester.test(path.steps))
}

/** Searches all shorter traces: exhaustively where it can, and for `afterHealing` by a local search from the initial state. */
function searchShorter<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): ShrunkTrace<S> {
  const searched = tester.searchShorter(trace)
  if (searched !== null) {
    const { shorter, searchedTo } = searched
    return { trace: shorterOf(trace, shorter === null ? null : tester.test(shorter)), searchedTo }
  }
  const allowedSteps: AllowedSteps<S> = (state) => tester.enabled(state)
  const limits = { allowedSteps, stepsMax: trace.steps.length - 1, statesMax: statesMax.everyShorterTrace }
  const { path, exhausted } = searchFrom(tester, trace.states[0] as S, limits)
  const found = shorterOf(trace, path === null ? null : tester.test(path.steps))
  return { trace: found, searchedTo: exhausted || found !== trace ? found.steps.length - 1 : 0 }
}

/** From each state of the trace, the last first, looks for a nearer violation or a shorter path to a later state. */
function takeShortCuts<S extends object>(
  tester: TraceTester<S>,
  trace: FailingTrace<S>,
  most: number,
): FailingTrace<S> {
  let best = trace
  // A short cut must replace at least two steps, so it begins two steps before the end. After a success, it begins there again.
  for (let at = best.steps.length - 2; at >= 0 && !tester.isOver();) {
    const shorter = shortCutAt(tester, best, at, most)
    at = shorter === best ? at - 1 : shorter.steps.length - 2
    best = shorter
  }
  return best
}

function shortCutAt<S extends object>(
  tester: TraceTester<S>,
  trace: FailingTrace<S>,
  at: number,
  most: number,
): FailingTrace<S> {
  const { steps, states } = trace
  // The later states of the trace that a short cut could reach, each with its distance from here.
  const later = new Map(states.slice(at + 2).map((state, i) => [tester.keyOf(state), i + 2]))
  const { path } = searchFrom(tester, states[at] as S, {
    allowedSteps: withoutOtherFaults(tester, steps),
    stepsMax: steps.length - at - 1,
    statesMax: most,
    later,
  })
  if (path === null) return trace
  const rest = path.replaces === undefined ? [] : steps.slice(at + path.replaces)
  return shorterOf(trace, tester.test([...steps.slice(0, at), ...path.steps, ...rest]))
}
