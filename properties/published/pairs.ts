/** Two different servers or brokers, which a property compares. */
export interface IdPair {
  readonly one: number
  readonly other: number
}

/** Every pair of different ids, in both orders. */
export const orderedPairs = (ids: readonly number[]): readonly IdPair[] =>
  ids.flatMap((one) => ids.filter((other) => other !== one).map((other) => ({ one, other })))

/** Every pair of different ids, once. */
export const unorderedPairs = (ids: readonly number[]): readonly IdPair[] =>
  orderedPairs(ids).filter(({ one, other }) => one < other)
