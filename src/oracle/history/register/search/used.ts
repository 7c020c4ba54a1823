// Counts the unanswered writes that an order has used. Each can take effect only once, and only after it was sent.
// Equal ones form a pool, so an order needs only the number that it has taken from each pool.

import type { WritePool } from "./prepare.ts"

/** The unanswered writes in an order, newest first. Orders share their common start. */
export interface UsedWrites {
  readonly pool: WritePool
  /** How many writes the order has used from this pool, and from all pools. */
  readonly count: number
  readonly total: number
  /** The line of the response before which the write took effect. */
  readonly line: number
  readonly earlier: UsedWrites | undefined
}

export function listUses(used: UsedWrites | undefined): readonly UsedWrites[] {
  const all: UsedWrites[] = []
  for (let one = used; one !== undefined; one = one.earlier) all.push(one)
  return all
}

/** Whether so many writes of a pool were sent before a line. */
export const hasEnough = (pool: WritePool, count: number, line: number): boolean =>
  (pool[count - 1]?.request ?? line) < line

export function countUses(used: UsedWrites | undefined, pool: WritePool): number {
  // No use of a pool can be older than its first request, so the loop ends there.
  for (let one = used; one !== undefined && one.line > pool[0].request; one = one.earlier)
    if (one.pool === pool) return one.count
  return 0
}

export const addUse = (used: UsedWrites | undefined, pool: WritePool, line: number): UsedWrites => ({
  pool,
  line,
  count: countUses(used, pool) + 1,
  total: (used?.total ?? 0) + 1,
  earlier: used,
})

/** Whether one order has used at most as many writes as another, from each pool that is counted. */
export function usesNoMore(
  one: UsedWrites | undefined,
  other: UsedWrites | undefined,
  isCounted: (pool: WritePool) => boolean,
): boolean {
  if (one === other) return true
  let surplus: Map<WritePool, number> | undefined
  let mine = one
  let theirs = other
  // Both lists are walked back to their common start, always in the longer one.
  while (mine !== theirs) {
    const isMine = mine !== undefined && mine.total >= (theirs?.total ?? 0)
    const { pool, earlier } = (isMine ? mine : theirs) as UsedWrites
    if (isMine) mine = earlier
    else theirs = earlier
    if (!isCounted(pool)) continue
    surplus ??= new Map()
    surplus.set(pool, (surplus.get(pool) ?? 0) + (isMine ? 1 : -1))
  }
  for (const more of surplus?.values() ?? []) if (more > 0) return false
  return true
}
