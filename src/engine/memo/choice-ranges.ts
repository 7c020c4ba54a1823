// A query for all choices of an action reads what any of them reads. With a set that splits by item, that is most of the state.
// So each query gets a range of the choices, in their order. Any division gives the same steps.

import { canonicalFormOf, compareRanks, type Rank, rankOf } from "../canonical.ts"

/** By action whose choices depend on the state: the sorted ranks at which a range begins. */
export type ChoiceBounds = ReadonlyMap<string, readonly Rank[]>

const rangesMax = 64

/** Bounds that divide these choices evenly. */
export function chooseBounds(choices: readonly unknown[]): readonly Rank[] {
  const ranks = [...new Set(choices.map(rankOf))].sort(compareRanks)
  return ranks.filter((_, at) => at > 0 && at % Math.ceil(ranks.length / rangesMax) === 0)
}

/** For each range: whether a choice is in it. */
export function listRanges(bounds: readonly Rank[]): readonly ((choice: unknown) => boolean)[] {
  return Array.from({ length: bounds.length + 1 }, (_, at) => {
    const [from, to] = [bounds[at - 1], bounds[at]]
    return (choice) => {
      // A choice that is not plain data has no rank. The first range takes it, so that it is reported as an error if it is enabled.
      if (!canonicalFormOf(choice).isPlain) return at === 0
      const rank = rankOf(choice)
      return (from === undefined || compareRanks(from, rank) <= 0) && (to === undefined || compareRanks(rank, to) < 0)
    }
  })
}
