import type { Access } from "../access.ts"
import type { Course, Stock } from "./course.ts"
import type { State } from "./state.ts"

/** What can take effect next in a state. */
export interface Moves {
  /** The most promising one comes last. */
  readonly open: readonly Access[]
  readonly stocks: readonly Stock[]
}

/** The moves that can help before the answer to `next`, on the given line. A write helps only if an access needs its value. */
export function movesIn(course: Course, state: State, next: Access, line: number): Moves {
  const { value, usable, isPreparing } = state
  const stocksOf = (to: string | undefined): readonly Stock[] =>
    (to === undefined ? undefined : course.stocks.get(to))?.filter(([oldest]) => oldest.request < line) ?? []
  const isWritten = (to: string): boolean => usable.some((one) => one.to === to) || stocksOf(to).length > 0
  if (next.from !== undefined && next.from !== value && !isWritten(next.from)) return { open: [], stocks: [] }

  const needed = new Set([next.from])
  for (const { from } of state.due) needed.add(from)
  const stocks: Stock[] = []
  // The set grows in this loop: a compare-and-set that writes a needed value needs another one.
  for (const to of needed) {
    if (to === undefined) continue
    for (const one of usable) if (one.to === to) needed.add(one.from)
    for (const stock of stocksOf(to)) {
      needed.add(stock[0].from)
      stocks.push(stock)
    }
  }
  const helps = (one: Access): boolean =>
    one === next || needed.has(one.to) || (one.from !== undefined && one.effect === "certain")
  const isFirstChoice = (one: Access): boolean =>
    (one.from === undefined ? !isPreparing : one.from === value) && !usable.some((other) => replaces(other, one))
  return {
    open: usable.filter((one) => helps(one) && isFirstChoice(one)).sort((a, b) => b.answer - a.answer),
    stocks: stocks.filter(([oldest]) => isFirstChoice(oldest)).reverse(),
  }
}

/** Of two equal accesses, the one with the earlier answer goes first, unless only the other must find its value. */
const replaces = (one: Access, other: Access): boolean =>
  one.to === other.to &&
  one.from === other.from &&
  one.answer < other.answer &&
  (one.from === undefined || one.effect === "certain" || other.effect !== "certain")
