/** Splits work into parts of about the same weight: the heaviest item first, each to the lightest part so far. */
export function splitByWeight<T>(
  all: readonly T[],
  weight: (one: T) => number,
  count: number,
): readonly (readonly T[])[] {
  const parts = Array.from({ length: count }, () => ({ weight: 0, members: [] as T[] }))
  for (const one of all.toSorted((a, b) => weight(b) - weight(a))) {
    const lightest = parts.reduce((least, part) => (part.weight < least.weight ? part : least))
    lightest.members.push(one)
    lightest.weight += weight(one)
  }
  return parts.map(({ members }) => members)
}
