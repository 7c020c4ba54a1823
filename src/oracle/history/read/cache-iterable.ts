/** A list that is read once, as far as needed, and kept. */
export function cacheIterable<T>(some: Iterable<T>): () => Iterable<T> {
  const iterator = some[Symbol.iterator]()
  const known: T[] = []
  /** An iterator that has failed seems to be at its end. */
  let failure: unknown
  function following(): IteratorResult<T> {
    if (failure !== undefined) throw failure
    try {
      return iterator.next()
    } catch (error) {
      failure = error
      throw error
    }
  }
  return function* () {
    for (let at = 0; ; at += 1) {
      if (at === known.length) {
        const next = following()
        if (next.done === true) return
        known.push(next.value)
      }
      yield known[at] as T
    }
  }
}
