import type { Stock } from "./course.ts"

/** The unanswered writes in an order, newest first. Orders share their common start. */
export interface Used {
  readonly stock: Stock
  /** How many writes the order has used from this stock, and from all stocks. */
  readonly count: number
  readonly total: number
  /** The line of the answer before which the write took effect. */
  readonly line: number
  readonly earlier: Used | undefined
}

export function listOf(used: Used | undefined): readonly Used[] {
  const all: Used[] = []
  for (let one = used; one !== undefined; one = one.earlier) all.push(one)
  return all
}

/** Whether so many writes of a stock were sent before a line. */
export const hasEnough = (stock: Stock, count: number, line: number): boolean =>
  (stock[count - 1]?.request ?? line) < line

export function countOf(used: Used | undefined, stock: Stock): number {
  for (let one = used; one !== undefined && one.line > stock[0].request; one = one.earlier)
    if (one.stock === stock) return one.count
  return 0
}

export const oneMore = (used: Used | undefined, stock: Stock, line: number): Used => ({
  stock,
  line,
  count: countOf(used, stock) + 1,
  total: (used?.total ?? 0) + 1,
  earlier: used,
})

/** Whether one order has used at most as many writes as another, from each stock that is counted. */
export function usesNoMore(
  one: Used | undefined,
  other: Used | undefined,
  isCounted: (stock: Stock) => boolean,
): boolean {
  if (one === other) return true
  const surplus = new Map<Stock, number>()
  let [mine, theirs] = [one, other]
  while (mine !== theirs)
    if (mine !== undefined && mine.total >= (theirs?.total ?? 0)) {
      surplus.set(mine.stock, (surplus.get(mine.stock) ?? 0) + 1)
      mine = mine.earlier
    } else if (theirs !== undefined) {
      surplus.set(theirs.stock, (surplus.get(theirs.stock) ?? 0) - 1)
      theirs = theirs.earlier
    }
  return [...surplus].every(([stock, more]) => more <= 0 || !isCounted(stock))
}
