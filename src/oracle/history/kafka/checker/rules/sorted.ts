import type { Blames } from "../blames.ts"
import { type Entry, type Isolation, isCommitted, type Log } from "../facts.ts"
import type { Partition } from "../partition.ts"

/** A log, once all lines are read and each record has its batch. */
export interface SortedLog extends Log {
  readonly partition: Partition
  readonly blames: Blames
  /** By offset: all entries, and those that read_committed must show. */
  readonly all: readonly Entry[]
  readonly visible: readonly Entry[]
}

export function sortedLog(partition: Partition, blames: Blames, mayBeAborted: boolean): SortedLog {
  const { log } = partition
  const all = [...log.entries.values()].sort((a, b) => a.offset - b.offset)
  const isVisible = ({ batch, committedRead }: Entry): boolean =>
    batch === undefined ? !mayBeAborted || committedRead !== undefined : isCommitted(batch.transaction)
  return { ...log, partition, blames, all, visible: all.filter(isVisible) }
}

/** The entries that a reader must not leave out. */
export const owedTo = ({ all, visible }: SortedLog, isolation: Isolation): readonly Entry[] =>
  isolation === "read_uncommitted" ? all : visible

/** The index of the first item that fits, or the length. All items after it must fit too. */
export function firstIndex<T>(items: readonly T[], fits: (item: T) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (fits(items[middle] as T)) high = middle
    else low = middle + 1
  }
  return low
}

/** The first of these entries that lies from one offset up to before another. */
export function firstIn(entries: readonly Entry[], from: number, to = Number.POSITIVE_INFINITY): Entry | undefined {
  const entry = entries[firstIndex(entries, ({ offset }) => offset >= from)]
  return entry !== undefined && entry.offset < to ? entry : undefined
}
