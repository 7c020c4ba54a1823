import fc from "fast-check"

/** Draws `numRuns` values from a seed. The other options override the global settings of fast-check, which could change the values. */
export const sampleValues = <T>(arbitrary: fc.Arbitrary<T>, seed: number, numRuns: number): readonly T[] =>
  fc.sample(arbitrary, { seed, numRuns, unbiased: true, randomType: "xorshift128plus", examples: [], path: "" })
