// Immutable updates that return the same object if nothing changes. The possible states of the reference model then
// share their parts, and are compared faster.

/** An object with some fields replaced. */
export function withFields<T extends object>(one: T, changed: Partial<T>): T {
  for (const name in changed) if (one[name] !== changed[name]) return { ...one, ...changed }
  return one
}

/** A list with each item changed. */
export function mapItems<T>(all: readonly T[], change: (one: T) => T): readonly T[] {
  const next = all.map(change)
  return next.every((one, index) => one === all[index]) ? all : next
}
