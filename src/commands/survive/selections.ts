/**
 * The ways to take so many items out of some pools. The items of one pool can stand for each other, so each pool gives its first
 * ones. If there are too few items, it takes all.
 */
export function selections<T>(pools: readonly (readonly T[])[], count: number): readonly (readonly T[])[] {
  const [pool, ...others] = pools
  if (pool === undefined || count === 0) return [[]]
  const elsewhere = others.reduce((sum, { length }) => sum + length, 0)
  const most = Math.min(pool.length, count)
  const least = Math.min(most, Math.max(0, count - elsewhere))
  return Array.from({ length: most - least + 1 }, (_, fewer) => most - fewer).flatMap((taken) =>
    selections(others, count - taken).map((rest) => [...pool.slice(0, taken), ...rest]),
  )
}
