import type { EnabledStep } from "../model.ts"
import type { FailingTrace, TraceTester } from "./trace-tester.ts"

/**
 * Delta debugging (Zeller): removes chunks of steps, then single steps, until none can be removed. Steps that are not enabled
 * without a removed one are removed with it.
 */
export function dropSteps<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (let size = Math.ceil(best.steps.length / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    let hasDropped = true
    while (hasDropped && !tester.isOver()) {
      const shorter = dropChunks(tester, best, size)
      hasDropped = size === 1 && shorter.steps.length < best.steps.length
      best = shorter
    }
  }
  return best
}

/** Begins at the end, because other steps depend least on late ones. */
function dropChunks<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>, size: number): FailingTrace<S> {
  let best = trace
  for (let end = best.steps.length; end > 0 && !tester.isOver(); end = Math.min(end - size, best.steps.length)) {
    const without = [...best.steps.slice(0, Math.max(0, end - size)), ...best.steps.slice(end)]
    best = shorterOf(best, tester.test(without))
  }
  return best
}

/** Removes two steps at a time, which finds pairs that only make sense together, such as a crash and its restart. */
export function dropPairs<S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): FailingTrace<S> {
  let best = trace
  for (let first = 0; first < best.steps.length; first += 1) {
    for (let second = first + 1; second < best.steps.length && !tester.isOver(); second += 1) {
      best = shorterOf(best, tester.test(without(best.steps, first, second)))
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

function without<S extends object>(
  steps: readonly EnabledStep<S>[],
  first: number,
  second: number,
): readonly EnabledStep<S>[] {
  return steps.filter((_step, index) => index !== first && index !== second)
}
