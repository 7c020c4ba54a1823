// Finds a small set of responses that no order explains. A stuck search could prove that only by trying every order of
// the whole past. So this file keeps a few responses near the point where it is stuck, relaxes everything else
// (relax.ts), and searches that short history. If even that has no order, the real history has none.

import { dropChunks } from "../../../support/drop-chunks.ts"
import { listCertain, type RegisterAccess, type RegisterHistory } from "./access.ts"
import { relaxHistory } from "./relax.ts"
import { type PreparedHistory, prepareHistory } from "./search/prepare.ts"
import { type LinearizationOptions, LinearizationSearch } from "./search/search.ts"
import type { LinearizationState } from "./search/state.ts"
import { listUses } from "./search/used.ts"

/** How far a search has come. */
export interface LinearizationProgress {
  readonly prepared: PreparedHistory
  /** The end of the order that explains the most answers. */
  readonly furthest: LinearizationState
  readonly options: LinearizationOptions
}

/** The line of the first response that the best order does not explain. */
export const lineOf = ({ prepared, furthest }: LinearizationProgress): number =>
  prepared.moments[furthest.at]?.line ?? 0

/** The work that the trial of a short history may take without getting further. */
const usualStepLimit = 10_000
/** How many accesses shrinking may visit beyond two passes over the history. It bounds the time of an explanation. */
const shrinkAllowance = 50_000

/**
 * Some responses that have no order, and that end where a search is stuck. It tries more and more of the last ones. If the best
 * order has used up unanswered writes, it also tries the responses around each use.
 */
export function findConflict(
  history: RegisterHistory,
  progress: LinearizationProgress,
  stepLimit = usualStepLimit,
): readonly RegisterAccess[] | undefined {
  const { options } = progress
  if (options.shouldStop()) return undefined
  const stuck = lineOf(progress)
  const answered = listCertain(history).filter(({ answer }) => answer <= stuck)
  const choices = linesToTry(progress)
  for (let count = 1; count < Math.min(stepLimit / 16, 4 * answered.length); count *= 4)
    for (const lines of choices) {
      if (options.shouldStop()) return undefined
      const kept =
        lines.length === 0 ? answered.slice(-count) : selectResponsesAround(new Set([...lines, stuck]), count, answered)
      if (isImpossible(relaxHistory(kept, history), options, stepLimit)) return kept
    }
  return undefined
}

/**
 * The sets of lines around which `findConflict` keeps responses. The empty set stands for just the last responses. The
 * others are the lines at which the best order used an unanswered write of the value that is now missing, and the lines
 * at which it used any, because an earlier use can be the reason why none is left.
 */
function linesToTry({ prepared, furthest, options }: LinearizationProgress): readonly (readonly number[])[] {
  const missing = prepared.moments[furthest.at]?.access.from
  // Only the pools that the search limits to their size (`isCounted`) can run out.
  const counted = listUses(furthest.used).filter(({ pool }) => options.isCounted(pool))
  // Each list contains the one before it, so a list of the same length is a duplicate.
  return [[], counted.filter(({ pool }) => pool[0].to === missing), counted]
    .filter((uses, at, all) => uses.length !== all[at - 1]?.length)
    .map((uses) => uses.map(({ line }) => line))
}

/** The responses that are at most `count` places away from one of these lines. */
function selectResponsesAround(
  lines: ReadonlySet<number>,
  count: number,
  answered: readonly RegisterAccess[],
): readonly RegisterAccess[] {
  const isNear = new Uint8Array(answered.length)
  for (const [at, { answer }] of answered.entries())
    if (lines.has(answer)) isNear.fill(1, Math.max(at - count, 0), at + count)
  return answered.filter((_, at) => isNear[at] === 1)
}

/** Drops responses from a conflict, in ever smaller chunks, as long as the rest has no order. The last one stays. */
export function shrinkConflict(
  conflict: readonly RegisterAccess[],
  history: RegisterHistory,
  options: LinearizationOptions,
): readonly RegisterAccess[] {
  let core = conflict
  let rest = relaxHistory(core, history)
  let allowance = shrinkAllowance + 2 * history.all.length
  for (const { kept } of dropChunks(() => core, { keepsLast: true })) {
    if (allowance <= 0 || options.shouldStop()) break
    const shorter = relaxHistory(kept, rest)
    allowance -= rest.all.length
    if (!isImpossible(shorter, options, usualStepLimit)) continue
    core = kept
    rest = shorter
  }
  return core
}

/** False also where a search needs more steps. */
const isImpossible = (history: RegisterHistory, options: LinearizationOptions, stepLimit: number): boolean =>
  new LinearizationSearch(prepareHistory(history), options).run(stepLimit) === "impossible"
