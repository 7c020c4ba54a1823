/** A list without some adjacent items. */
export interface ShorterList<T> {
  readonly kept: readonly T[]
  readonly dropped: readonly T[]
}

interface ChunkOptions {
  /** Where each pass begins. Of two items that can replace each other, the one on this side goes. */
  readonly from?: "start" | "end"
  /** Set if the last item shows the failure, and so must stay. */
  readonly keepsLast?: boolean
}

/**
 * Delta debugging (Zeller): yields a failing list without each half, then each quarter, and so on. The caller tests
 * each candidate, and keeps it if it still fails. `current` returns the shortest failing list so far.
 *
 * Single items are tried until a whole pass removes none. So unless the caller stops early, no single item can be
 * removed from the result.
 */
export function* dropChunks<T>(
  current: () => readonly T[],
  { from = "start", keepsLast = false }: ChunkOptions = {},
): Iterable<ShorterList<T>> {
  const countRemovable = (): number => current().length - (keepsLast ? 1 : 0)
  let size = Math.ceil(countRemovable() / 2)
  while (size > 0) {
    const countBefore = countRemovable()
    for (let untried = countBefore; untried > 0; untried = Math.min(untried - size, countRemovable())) {
      const count = Math.min(size, untried)
      const start = from === "start" ? countRemovable() - untried : untried - count
      const items = current()
      yield { kept: items.toSpliced(start, count), dropped: items.slice(start, start + count) }
    }
    if (size === 1 && countRemovable() >= countBefore) return
    size = Math.ceil(size / 2)
  }
}
