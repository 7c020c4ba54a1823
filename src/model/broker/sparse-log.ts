/*
 * The index of an entry is its offset. So that a long log takes no memory for what it has forgotten, its array can begin with holes.
 * No log of a search is long enough for that.
 */

/** This many deleted entries before the log start are null, and earlier ones are holes. It exceeds every log of a search. */
const nullsMax = 256

/** A log whose entries begin at an offset. */
export function newSparseLog<Entry>(start: number, entries: readonly Entry[] = []): (Entry | null)[] {
  const log: (Entry | null)[] = []
  for (let at = Math.max(0, start - nullsMax); at < start; at += 1) log[at] = null
  for (const entry of entries) log.push(entry)
  return log
}

/** The first offset after the holes. A reader of a whole log begins there. */
export function findFirstKept(log: readonly unknown[]): number {
  let low = 0
  let high = log[0] === undefined ? log.length : 0
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (log[middle] === undefined) low = middle + 1
    else high = middle
  }
  return low
}
