import { afterAll, expect, test } from "vitest"
import { createMutantCheck, type PropertyMutant, propertyMutants } from "../../../properties/mutants/index.ts"
import { findShortestLength } from "../../../properties/mutants/shortest-known.ts"
import { explore } from "../../../src/engine/index.ts"
import { type Portion, selectPortion } from "../sample.ts"

/** The seeds to try. `SEEDS=20 npx vitest run shrinking` makes the whole table. */
const seeds = Array.from({ length: Number(process.env.SEEDS ?? 1) }, (_, index) => index + 1)

/** The lengths of the shrunk traces of a mutant, one for each seed. */
function shrunkLengths(mutant: PropertyMutant): readonly number[] {
  const { model, property } = createMutantCheck(mutant, "wrong")
  const options = { runs: 20_000, depth: 80, healEvery: 1 }
  return seeds.map((seed) => explore(model, [property], { ...options, seed }).violation?.length ?? Number.NaN)
}

/** `test/engines/mutants.ts` finds the rare ones by a search. */
const usual = propertyMutants.filter(({ isRare }) => !isRare)

/** Finds each mutant in random runs, and compares its shrunk trace with the shortest one. */
export function testShrinking(portion: Portion): void {
  const rows: string[] = []

  test.each(selectPortion(portion, usual, ({ wrong }) => wrong))(
    "$property, where $wrong, shrinks to the shortest trace",
    (mutant) => {
      const lengths = shrunkLengths(mutant)
      const { steps, by } = findShortestLength(mutant)
      const exact = lengths.filter((length) => length === steps).length
      rows.push(`${mutant.property} | ${steps} (${by}) | ${exact} of ${seeds.length} | ${Math.max(...lengths)}`)
      expect(Math.min(...lengths)).toBeGreaterThanOrEqual(steps)
      expect(Math.max(...lengths)).toBeLessThanOrEqual(steps + 2)
      expect(exact).toBeGreaterThanOrEqual(0.9 * seeds.length)
    },
  )

  afterAll(() => {
    process.stdout.write(["", "property | shortest | found exactly | longest found", ...rows, "", ""].join("\n"))
  })
}
