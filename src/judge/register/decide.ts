import { type Access, type Accesses, certainIn, relyingOn } from "./access.ts"
import { type Course, courseOf, type Stock } from "./search/course.ts"
import { newSearch, overdrawnIn, type SearchOptions } from "./search/search.ts"
import type { State } from "./search/state.ts"

/** Whether the answers about one register have an order. */
export interface Decision {
  readonly outcome: "found" | "impossible" | "given up"
  readonly course: Course
  /** The end of the order that explains the most answers. */
  readonly furthest: State
  readonly options: SearchOptions
  /** Answers that have no order by themselves, if the search has come across them. */
  readonly conflict?: readonly Access[]
}

/**
 * Counting unanswered writes multiplies the states, and most histories have enough of them. So the first search counts none.
 * If its order uses too many writes of a value, the next search counts the writes of that value.
 */
export function decide(history: Accesses, shouldStop: () => boolean): Decision {
  const course = courseOf(history)
  const counted = new Set<string | undefined>()
  const options = { shouldStop, isCounted: ([oldest]: Stock): boolean => counted.has(oldest.to) }
  for (;;) {
    const decision = searched(history, course, options)
    const overdrawn = overdrawnIn(course, decision.furthest)
    if (overdrawn.length === 0 || decision.outcome === "given up") return decision
    for (const [oldest] of overdrawn) counted.add(oldest.to)
  }
}

/** A search that is stuck would try every order of the whole past. Mostly a few answers show that none can help. */
function searched(history: Accesses, course: Course, options: SearchOptions): Decision {
  const search = newSearch(course, options)
  for (let patience = 500; ; patience *= 2) {
    const outcome = search.run(patience)
    const furthest = search.furthest()
    if (outcome !== "stalled") return { outcome, course, furthest, options }
    const conflict = conflictAt(lineOf({ course, furthest }), history, options, patience)
    if (conflict !== undefined) return { outcome: "impossible", course, furthest, options, conflict }
  }
}

/** The line of the first answer that an order does not explain. */
export const lineOf = ({ course, furthest }: Pick<Decision, "course" | "furthest">): number =>
  course.moments[furthest.at]?.line ?? 0

/** Some answers up to a line that have no order. It tries the last ones, and with them the last ones about the same value. */
export function conflictAt(
  line: number,
  history: Accesses,
  options: SearchOptions,
  patience: number,
): readonly Access[] | undefined {
  const answered = certainIn(history).filter(({ answer }) => answer <= line)
  const value = answered.at(-1)?.from
  const related = answered.filter(({ from, to }) => from === value || to === value)
  for (let count = 2; count < patience / 4 && count < 4 * answered.length; count *= 4) {
    const last = answered.slice(-count)
    const earlier = related.slice(-count).filter(({ answer }) => answer < (last[0]?.answer ?? 0))
    for (const kept of earlier.length === 0 ? [last] : [last, [...earlier, ...last]])
      if (isImpossible(relyingOn(kept, history), options, patience)) return kept
  }
  return undefined
}

/** False also where a search needs more patience. */
export const isImpossible = (history: Accesses, options: SearchOptions, patience: number): boolean =>
  !options.shouldStop() && newSearch(courseOf(history), options).run(patience) === "impossible"
