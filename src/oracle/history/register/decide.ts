// Decides whether the history of one register is linearizable. It alternates between the search for an order
// (search/search.ts) and the search for a small proof that none exists (conflict.ts), with growing limits.

import type { RegisterAccess, RegisterHistory } from "./access.ts"
import { findConflict, type LinearizationProgress } from "./conflict.ts"
import { type PreparedHistory, prepareHistory, type WritePool } from "./search/prepare.ts"
import { type LinearizationOptions, LinearizationSearch } from "./search/search.ts"
import { hasEnough, listUses } from "./search/used.ts"

/** Steps without progress before the first look for a small conflict. The limit doubles, so that these looks become rarer. */
const firstStepLimit = 2_000

/** Whether the responses about one register are linearizable: whether one order of all operations explains them. */
export interface LinearizabilityVerdict extends LinearizationProgress {
  readonly outcome: "found" | "impossible" | "given up"
  /** Answers that have no order by themselves, if the search has come across them. */
  readonly conflict?: readonly RegisterAccess[]
}

/**
 * A write without a response can take effect only once. But counting their uses multiplies the states, and most
 * histories have enough of them, so the first search treats each pool as unlimited. If its order uses too many writes of
 * a value, the next search counts the writes of that value.
 */
export function decide(history: RegisterHistory, shouldStop: () => boolean): LinearizabilityVerdict {
  const prepared = prepareHistory(history)
  const counted = new Set<string | undefined>()
  const options = { shouldStop, isCounted: ([oldest]: WritePool): boolean => counted.has(oldest.to) }
  for (;;) {
    const decision = searchOrder(history, prepared, options)
    // By each line of the history, an order may have used only those unanswered writes that had been sent.
    const tooMany = listUses(decision.furthest.used).filter(({ pool, count, line }) => !hasEnough(pool, count, line))
    if (tooMany.length === 0 || decision.outcome === "given up") return decision
    for (const { pool } of tooMany) counted.add(pool[0].to)
  }
}

/** A search that is stuck would try every order of the whole past. Mostly a few responses show that none can help. */
function searchOrder(
  history: RegisterHistory,
  prepared: PreparedHistory,
  options: LinearizationOptions,
): LinearizabilityVerdict {
  const search = new LinearizationSearch(prepared, options)
  for (let stepLimit = firstStepLimit; ; stepLimit *= 2) {
    const outcome = search.run(stepLimit)
    const progress = { prepared, furthest: search.furthest, options }
    if (outcome === "found" || outcome === "impossible") return { outcome, ...progress }
    const conflict = findConflict(history, progress, stepLimit)
    if (conflict !== undefined) return { outcome: "impossible", ...progress, conflict }
    if (outcome === "given up") return { outcome, ...progress }
  }
}
