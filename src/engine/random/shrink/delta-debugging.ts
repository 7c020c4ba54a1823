// The simplest shrinking passes: remove steps from a counterexample, and keep each result that still violates the
// property.

import { dropChunks } from "../../../support/drop-chunks.ts"
import type { FailingTrace, TraceTester } from "./trace-tester.ts"

/**
 * Removes chunks of steps, then single steps, until none can be removed. Steps that are not enabled without a removed
 * one are removed with it. It begins at the end, because other steps depend least on late ones.
 */
export function dropSteps<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (const { kept } of dropChunks(() => best.steps, { from: "end" })) {
    if (tester.isOver()) break
    best = shorterOf(best, tester.test(kept))
  }
  return best
}

/** Removes two steps at a time, which finds pairs that only make sense together, such as a crash and its restart. */
export function dropPairs<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (let first = 0; first < best.steps.length; first += 1) {
    for (let second = first + 1; second < best.steps.length && !tester.isOver(); second += 1) {
      best = shorterOf(best, tester.test(best.steps.toSpliced(second, 1).toSpliced(first, 1)))
    }
  }
  return best
}

/** For `afterHealing`: cuts a trace at the first state from which the system does not heal. */
export function cutWhereUnhealed<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  if (trace.found.healed === undefined) return trace
  for (const [length, state] of trace.states.entries()) {
    if (tester.isOver()) return trace
    const found = tester.checkHealed(state)
    if (found?.kind === "target")
      return { steps: trace.steps.slice(0, length), states: trace.states.slice(0, length + 1), found }
  }
  return trace
}

export function shorterOf<S extends object>(best: FailingTrace<S>, other: FailingTrace<S> | null): FailingTrace<S> {
  return other !== null && other.steps.length < best.steps.length ? other : best
}
