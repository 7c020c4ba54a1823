import type { Figures } from "./examine.ts"

/** Steps to count for each random run that a bug needs: ten seeds, of about fifty states each. */
const stepsPerRun = 500
/** The cost of a bug without figures, so that it does not come last. */
const unknownCost = Number.MAX_SAFE_INTEGER

/** Roughly how many steps it takes to examine a bug, by the figures of its last run. */
export function costOf(figures: Figures | undefined): number {
  if (figures === undefined) return unknownCost
  const { after, random } = figures
  return after.distinct + stepsPerRun * (random.medianRuns ?? 0)
}

/** Splits work into parts of about the same weight: the heaviest item first, each to the lightest part so far. */
export function shares<T>(all: readonly T[], weight: (one: T) => number, count: number): readonly (readonly T[])[] {
  const parts = Array.from({ length: count }, () => ({ weight: 0, members: [] as T[] }))
  for (const one of all.toSorted((a, b) => weight(b) - weight(a))) {
    const lightest = parts.reduce((least, part) => (part.weight < least.weight ? part : least))
    lightest.members.push(one)
    lightest.weight += weight(one)
  }
  return parts.map(({ members }) => members)
}
