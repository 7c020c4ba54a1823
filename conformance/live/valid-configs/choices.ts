import * as fc from "fast-check"
import type { Settings } from "../../../src/real-servers/server-processes.ts"

/** Valid values of one setting, or of a few that belong together. */
export type Choice = readonly Settings[]

export const values = (name: string, ...all: readonly Settings[string][]): Choice =>
  all.map((value) => ({ [name]: value }))

/** Takes each choice once in so many times. */
export const someOf = (choices: readonly Choice[], times: number): fc.Arbitrary<Settings> =>
  fc
    .tuple(
      ...choices.map((choice) =>
        fc.oneof({ weight: times - 1, arbitrary: fc.constant({}) }, fc.constantFrom(...choice)),
      ),
    )
    .map((parts) => Object.assign({}, ...parts))

/** Knuth's multiplicative hash, which spreads consecutive seeds. */
const seedMultiplier = 2_654_435_761

export const drawn = <Value>(arbitrary: fc.Arbitrary<Value>, seed: number): Value =>
  fc.sample(arbitrary, { seed: Math.imul(seed, seedMultiplier), numRuns: 2, unbiased: true })[1] as Value
