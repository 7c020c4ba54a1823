/** Far more names than a search uses. A served cluster can see any number of topics in its life. */
const entriesMax = 8192

/**
 * Remembers the result for each argument, so that the same name gives the same string object. Guards need such strings all the
 * time, and look-ups by a newly built string are slow. A full table starts again.
 */
export function memoizeOne<A, N>(make: (a: A) => N): (a: A) => N {
  const known = new Map<A, N>()
  return (a) => {
    const before = known.get(a)
    if (before !== undefined) return before
    const made = make(a)
    if (known.size === entriesMax) known.clear()
    known.set(a, made)
    return made
  }
}

/** The same for a function of two arguments. */
export function memoizeTwo<A, B, N>(make: (a: A, b: B) => N): (a: A, b: B) => N {
  const ofFirst = memoizeOne((a: A) => memoizeOne((b: B) => make(a, b)))
  return (a, b) => ofFirst(a)(b)
}
