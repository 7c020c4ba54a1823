// Builds the short histories in which conflict.ts looks for a contradiction. Every change here must only allow more
// orders, or a correct history could be reported as a violation. A gap is a stretch between two kept accesses.

import { asPossible, type RegisterAccess, type RegisterHistory } from "./access.ts"

/**
 * A short history that allows at least as much as the whole one: only the responses of `kept` count. Other reads are left out,
 * and other writes may or may not have taken effect.
 */
export function relaxHistory(kept: readonly RegisterAccess[], { initial, all }: RegisterHistory): RegisterHistory {
  const { near, gaps } = splitAround(kept, all)
  const needed = findNeededValues(kept, near)
  const helps = ({ effect, to }: RegisterAccess): boolean => effect === "certain" || needed.has(to)
  const some = [...near.filter(helps), ...gaps.flatMap((gap) => mergeGap(gap.filter(({ to }) => needed.has(to))))]
  return { initial, all: some.sort((a, b) => a.request - b.request) }
}

/** The values that the kept accesses must find, and the values that a compare-and-set can turn into one of these. */
function findNeededValues(
  kept: readonly RegisterAccess[],
  near: readonly RegisterAccess[],
): ReadonlySet<string | undefined> {
  const sources = new Map<string | undefined, Set<string | undefined>>()
  for (const { from, to } of near) if (from !== undefined) sources.set(to, (sources.get(to) ?? new Set()).add(from))
  const needed = new Set(kept.map(({ from }) => from))
  for (const value of needed) for (const from of sources.get(value) ?? []) needed.add(from)
  return needed
}

/** The kept accesses with the writes that overlap them, and the writes in each gap between them. */
function splitAround(
  kept: readonly RegisterAccess[],
  all: readonly RegisterAccess[],
): { near: RegisterAccess[]; gaps: RegisterAccess[][] } {
  const ahead = kept.toSorted((a, b) => b.request - a.request)
  const end = kept.reduce((last, { answer }) => Math.max(last, answer), 0)
  const near: RegisterAccess[] = []
  const gaps: RegisterAccess[][] = [[]]
  let busyUntil = 0
  for (const one of all) {
    if (one.request > end) break
    const next = ahead.at(-1)
    if (one === next) {
      ahead.pop()
      near.push(one)
      gaps.push([])
      busyUntil = Math.max(busyUntil, one.answer)
    } else if (one.to === undefined || one.effect === "refused") continue
    else if (one.request > busyUntil && one.answer < (next?.request ?? 0)) gaps.at(-1)?.push(one)
    else near.push(one.effect === "certain" ? asPossible(one) : one)
  }
  return { near, gaps }
}

/**
 * No kept read lies within a gap, so only the last of its writes can be seen. One write for each value is therefore
 * enough: the first, made optional and unconditional. The list is reversed so that the first one stays in the map.
 */
function mergeGap(gap: readonly RegisterAccess[]): readonly RegisterAccess[] {
  const firsts = new Map(gap.toReversed().map((one) => [one.to, one]))
  return [...firsts.values()].map((one) => asPossible(one, { from: undefined }))
}
