import { type Chance, newChance } from "../../src/engine/index.ts"
import { newRunSeeds } from "../../src/engine/random/run-seeds.ts"

export const chanceFrom = (seed: number): Chance => newChance(newRunSeeds(seed)(0))

/** A weight, and the values that share it. */
export type WeightedValues<T> = readonly [weight: number, values: readonly T[]]

/** Picks an option by its weight, and then one of its values. An option without values is never picked. */
export function pickWeighted<T>(chance: Chance, options: readonly WeightedValues<T>[]): T {
  const lots = options.flatMap(([weight, values]) => (values.length > 0 ? Array(weight).fill(values) : []))
  return chance.pick<T>(chance.pick(lots))
}

/** Some of the items, in a random order. */
export function pickSome<T>(chance: Chance, items: readonly T[], count: number): T[] {
  const left = [...items]
  return items.slice(0, count).flatMap(() => left.splice(chance.below(left.length), 1))
}
