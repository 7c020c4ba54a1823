// The order in which the sweep (sweep.ts) combines fault types. A type is given by its rank: [0, 2] is the first type
// with the third, and [0, 0, 1] is the first type twice with the second.

/** Two or three kinds, by their ranks from 0. In a triple, one kind may stand twice. */
export type FaultCombination = readonly number[]

const ranksBelow = (count: number): readonly number[] => Array.from({ length: count }, (_, rank) => rank)

/** The pairs whose last kind has this rank. */
const pairsEndingIn = (last: number): readonly FaultCombination[] => ranksBelow(last).map((first) => [first, last])

const triplesEndingIn = (last: number): readonly FaultCombination[] =>
  ranksBelow(last + 1)
    .flatMap((second) => ranksBelow(second + 1).map((first) => [first, second, last]))
    .filter(([first]) => first !== last)

/**
 * All pairs and triples of some kinds, those of the first kinds first. So a search that is stopped has covered all
 * pairs of some kinds. There are far more triples than pairs, so the triples of a kind wait until the pairs have
 * reached about the square of its rank. The added half puts the triples of rank 1 after the pairs of rank 2.
 */
export function listCombinations(kinds: number): readonly FaultCombination[] {
  if (kinds < 2) return [ranksBelow(kinds)]
  return ranksBelow(kinds)
    .flatMap((rank) => [
      { order: rank, some: pairsEndingIn(rank) },
      { order: (rank + 0.5) ** 2, some: triplesEndingIn(rank) },
    ])
    .toSorted((a, b) => a.order - b.order)
    .flatMap(({ some }) => some)
}
