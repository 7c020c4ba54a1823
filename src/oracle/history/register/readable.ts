import type { Progress } from "./conflict.ts"
import { newSearch } from "./search/search.ts"
import { pathSince } from "./search/state.ts"

/** How many moments before the read the order may change, how many other values are tried, and with how much work each. */
const momentsMax = 40
const valuesMax = 20
const stepLimit = 500

/**
 * The values that an impossible read could have shown: those of the best order while the read was open, and those that a
 * change at the end of this order explains. So every value is right, but in a long history one may be missing.
 */
export function readable({ course, furthest, options }: Progress): readonly string[] {
  const answer = course.moments[furthest.at]
  if (answer === undefined || answer.access.to !== undefined) return []
  const read = answer.access
  const asked = course.moments.findLastIndex(({ access, isAnswer }) => access === read && !isAnswer)
  const path = pathSince(asked - momentsMax, furthest)
  const held = new Set(path.filter(({ at }) => at > asked).map(({ value }) => value))
  const start = path.at(-1)?.previous
  const moments = course.moments.slice(0, furthest.at + 1)
  const written = moments.slice(start?.at).map(({ access }) => access.to)
  const others = [...new Set([...written.reverse(), ...[...course.pools.keys()].reverse(), ...course.initials])]

  function canRead(from: string | undefined): boolean {
    if (from === undefined || from === read.from || held.has(from)) return false
    const access = { ...read, from }
    moments[asked] = { line: read.request, access, isAnswer: false }
    moments[furthest.at] = { line: read.answer, access, isAnswer: true }
    return newSearch({ ...course, moments }, { ...options, isCounted: () => true, start }).run(stepLimit) === "found"
  }

  return [...held, ...others.slice(0, valuesMax).filter(canRead)].filter((value) => value !== undefined)
}
