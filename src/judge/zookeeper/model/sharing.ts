/**
 * Changes that return the same object where nothing is different. Possible states then share their parts, and are compared
 * faster.
 */

type Entries<T> = Readonly<Record<string, T>>

/** A record with some entries replaced or added. */
function withEntries<T>(all: Entries<T>, changed: Entries<T>): Entries<T> {
  for (const name in changed) if (all[name] !== changed[name]) return { ...all, ...changed }
  return all
}

/** An object with some fields replaced. */
export function withFields<T extends object>(one: T, changed: Partial<T>): T {
  for (const name in changed) if (one[name] !== changed[name]) return { ...one, ...changed }
  return one
}

/** A list with each item changed. */
export function mappedItems<T>(all: readonly T[], change: (one: T) => T): readonly T[] {
  const next = all.map(change)
  return next.every((one, index) => one === all[index]) ? all : next
}

/** A record with the value of each entry changed. */
export function mappedEntries<T>(all: Entries<T>, change: (one: T) => T): Entries<T> {
  const changed: Record<string, T> = {}
  for (const [name, one] of Object.entries(all)) {
    const next = change(one)
    if (next !== one) changed[name] = next
  }
  return withEntries(all, changed)
}
