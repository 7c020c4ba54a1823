import type { Access } from "./access.ts"
import type { Decision } from "./decide.ts"
import type { Moment } from "./search/course.ts"
import { newSearch } from "./search/search.ts"
import type { State } from "./search/state.ts"

/** How many moments before the read the order may change, how many values are tried, and with how much work each. */
const momentsMax = 100
const valuesMax = 20
const patience = 1_000

/**
 * The values that the impossible read could have shown. For each one, the best order is continued from a state before the read.
 * So every value is right, but in a long history one may be missing.
 */
export function readable({ course, furthest, options }: Decision): readonly string[] {
  const read = course.moments[furthest.at]?.access
  if (read === undefined || read.to !== undefined) return []
  const asked = course.moments.findIndex(({ access }) => access === read)
  const start = stateBefore(asked - momentsMax, furthest)
  const moments = course.moments.slice(0, furthest.at + 1)
  const written = moments.slice(Math.max(asked - momentsMax, 0)).map(({ access }) => access.to)
  const values = new Set([
    furthest.value,
    ...written.reverse(),
    ...[...course.stocks.keys()].reverse(),
    ...course.initials,
  ])

  function canRead(from: string): boolean {
    const access = { ...(read as Access), from }
    const changed = moments.slice()
    for (const at of [asked, furthest.at]) changed[at] = { ...(moments[at] as Moment), access }
    const search = newSearch({ ...course, moments: changed }, { ...options, isCounted: () => true, start })
    return search.run(patience) === "found"
  }

  return [...values]
    .filter((value) => value !== undefined)
    .slice(0, valuesMax)
    .filter(canRead)
}

function stateBefore(at: number, last: State): State | undefined {
  let state: State | undefined = last
  while (state !== undefined && state.at > at) state = state.previous
  return state
}
