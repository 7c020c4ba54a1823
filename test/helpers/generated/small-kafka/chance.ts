import { newRandom } from "../../../../src/support/seeded-random.ts"

/** Choices that depend on the seed alone. */
export function newChance(seed: number) {
  const { below } = newRandom(seed)
  return {
    below,
    oneIn: (times: number): boolean => below(times) === 0,
    oneOf: <T>(some: readonly T[]): T => some[below(some.length)] as T,
  }
}
export type Chance = ReturnType<typeof newChance>
