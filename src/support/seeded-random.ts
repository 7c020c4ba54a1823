/** Random numbers that depend on the seed alone. */
export interface SeededRandom {
  /** A whole number from 0 to `limit`, which is not included. */
  below(limit: number): number
}

/** The generator mulberry32, which is quick, and good enough to generate requests. */
export function newRandom(seed: number): SeededRandom {
  let state = seed | 0
  return {
    below(limit) {
      state = (state + 0x6d2b79f5) | 0
      let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
      mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
      return ((mixed ^ (mixed >>> 14)) >>> 0) % limit
    },
  }
}
