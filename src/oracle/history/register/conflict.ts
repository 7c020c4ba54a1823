import { type Access, type Accesses, certainIn } from "./access.ts"
import { relyingOn } from "./relying-on.ts"
import { type Course, courseOf } from "./search/course.ts"
import { newSearch, type SearchOptions } from "./search/search.ts"
import type { State } from "./search/state.ts"
import { listOf } from "./search/used.ts"

/** How far a search has come. */
export interface Progress {
  readonly course: Course
  /** The end of the order that explains the most answers. */
  readonly furthest: State
  readonly options: SearchOptions
}

/** The line of the first response that the best order does not explain. */
export const lineOf = ({ course, furthest }: Progress): number => course.moments[furthest.at]?.line ?? 0

/** The work that the trial of a short history may take without getting further. */
const usualStepLimit = 10_000
/** How many accesses shrinking may visit beyond two passes over the history. It bounds the time of an explanation. */
const shrinkAllowance = 50_000

/**
 * Some responses that have no order, and that end where a search is stuck. It tries more and more of the last ones. If the best
 * order has used up unanswered writes, it also tries the responses around each use.
 */
export function conflictIn(
  history: Accesses,
  progress: Progress,
  stepLimit = usualStepLimit,
): readonly Access[] | undefined {
  const { options } = progress
  if (options.shouldStop()) return undefined
  const stuck = lineOf(progress)
  const answered = certainIn(history).filter(({ answer }) => answer <= stuck)
  const choices = linesToTry(progress)
  for (let count = 1; count < Math.min(stepLimit / 16, 4 * answered.length); count *= 4)
    for (const lines of choices) {
      if (options.shouldStop()) return undefined
      const kept =
        lines.length === 0 ? answered.slice(-count) : answersAround(new Set([...lines, stuck]), count, answered)
      if (isImpossible(relyingOn(kept, history), options, stepLimit)) return kept
    }
  return undefined
}

/** No lines, the lines that have used up writes of the missing value, and those that have used up any. */
function linesToTry({ course, furthest, options }: Progress): readonly (readonly number[])[] {
  const missing = course.moments[furthest.at]?.access.from
  const counted = listOf(furthest.used).filter(({ pool }) => options.isCounted(pool))
  return [[], counted.filter(({ pool }) => pool[0].to === missing), counted]
    .filter((uses, at, all) => uses.length !== all[at - 1]?.length)
    .map((uses) => uses.map(({ line }) => line))
}

/** The responses that are at most `count` places away from one of these lines. */
function answersAround(lines: ReadonlySet<number>, count: number, answered: readonly Access[]): readonly Access[] {
  const isNear = new Uint8Array(answered.length)
  for (const [at, { answer }] of answered.entries())
    if (lines.has(answer)) isNear.fill(1, Math.max(at - count, 0), at + count)
  return answered.filter((_, at) => isNear[at] === 1)
}

/** The fewest of these responses that still have no order. The last one stays; halves, quarters and so on of the others go. */
export function shrunk(conflict: readonly Access[], history: Accesses, options: SearchOptions): readonly Access[] {
  let core = conflict
  let rest = relyingOn(core, history)
  let allowance = shrinkAllowance + 2 * history.all.length
  for (let size = core.length >> 1; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let start = 0; start < core.length - 1 && allowance > 0 && !options.shouldStop(); ) {
      const fewer = core.toSpliced(start, Math.min(size, core.length - 1 - start))
      const shorter = relyingOn(fewer, rest)
      allowance -= rest.all.length
      if (isImpossible(shorter, options, usualStepLimit)) {
        core = fewer
        rest = shorter
      } else start += size
    }
  return core
}

/** False also where a search needs more steps. */
const isImpossible = (history: Accesses, options: SearchOptions, stepLimit: number): boolean =>
  newSearch(courseOf(history), options).run(stepLimit) === "impossible"
