// Shrinks an impossible excerpt of a ZooKeeper history to the few operations that a report shows. It first moves the
// start as late as possible, and then removes responses in chunks, as long as no order exists.

import { dropChunks } from "../../../../support/drop-chunks.ts"
import type { OrderingProblem } from "../search/search.ts"
import { pathsOf } from "../steps/preconditions.ts"
import { isHidden, type OrderingStep, withoutResponse } from "../steps/step.ts"
import { findFirstIndex, type ImpossibilityProof, isImpossible } from "./decide.ts"
import { sliceFrom } from "./excerpt.ts"

/** Shrinking ends once its trials together have had so many steps. */
const stepsMax = 100_000

/**
 * The few responses of a proof that contradict each other. A read that is left out allows more, and so does a write without its
 * response. So what remains is impossible by itself.
 */
export function shrinkProof({ excerpt, line, effort }: ImpossibilityProof): OrderingProblem {
  const singleUse = findSingleUsePaths(excerpt)
  const weaker = (step: OrderingStep): readonly OrderingStep[] =>
    step.kind === "change" && !step.parts.every(({ path }) => singleUse.has(path)) ? withoutResponse(step, true) : []
  let tried = 0
  const isSpent = () => tried > stepsMax || effort.shouldStop()

  function isStillImpossible(problem: OrderingProblem): boolean {
    tried += problem.steps.length
    return isImpossible(problem, effort)
  }

  /** Takes the responses from halves, quarters and so on of some steps. */
  function withLess(start: OrderingProblem, isMeant: (step: OrderingStep) => boolean): OrderingProblem {
    let now = start
    const listMeant = () => now.steps.filter((step) => !isHidden(step) && step.line !== line && isMeant(step))
    for (const { dropped } of dropChunks(listMeant)) {
      if (isSpent()) break
      const some = new Set(dropped)
      const less = { ...now, steps: now.steps.flatMap((step) => (some.has(step) ? weaker(step) : step)) }
      if (isStillImpossible(less)) now = less
    }
    return now
  }

  // The lines at which the excerpt could begin, the latest first.
  const cuts = excerpt.steps.flatMap(({ sent }) => (sent > 0 ? sent : [])).reverse()
  const cut =
    cuts[
      findFirstIndex(cuts.length, (index) => !isSpent() && isStillImpossible(sliceFrom(excerpt, cuts[index] as number)))
    ]
  const late = cut === undefined ? excerpt : sliceFrom(excerpt, cut)
  // Reads go first, because each hidden write adds orders.
  return withLess(
    withLess(late, ({ kind }) => kind !== "change"),
    () => true,
  )
}

/** The nodes that only one step names. If nodes are independent (`isFlat`), no other step can see a change to them, so shrinking may drop it. */
function findSingleUsePaths({ steps, isFlat }: OrderingProblem): ReadonlySet<string | undefined> {
  const times = new Map<string, number>()
  for (const path of isFlat ? steps.flatMap(pathsOf) : []) times.set(path, (times.get(path) ?? 0) + 1)
  return new Set([...times].flatMap(([path, count]) => (count === 1 ? path : [])))
}
